import {type Ability, type Action, can, type Deps, type Reader, type Subject} from '#core'
import {forbidden, notFound} from '#lib'
import type {Ctx} from '#web'

type Records<Row> = {one(db: Reader, ability: Ability, id: string): Promise<Row | undefined>}

/** Gives the record of an address, for whoever sees it and may do `action` with it. @throws Refusal not-found, forbidden */
export const opening =
  <Row extends object, S extends Subject>(records: Records<Row>, subject: S) =>
  async (ctx: Ctx, {db}: Deps, action?: Action<S>): Promise<Row> => {
    const {ability} = ctx.state.caller
    const row = await records.one(db, ability, String(ctx.params.id))
    if (!row) throw notFound()
    if (action && !can(ability, action, subject, row)) throw forbidden()
    return row
  }
