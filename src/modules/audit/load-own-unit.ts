import {type Action, canSome, type Deps, type Subject} from '#core'
import {forbidden} from '#lib'
import type {Ctx} from '#web'
import {ownAuditUnit} from './own-unit.ts'

/** A `load` for a form that begins a record. It gives the id of the reader's audit unit. */
export const loadOwnUnit =
  <S extends Subject>({db}: Deps, action: Action<S>, subject: S) =>
  async (ctx: Ctx): Promise<string> => {
    const {ability} = ctx.state.caller
    if (!canSome(ability, action, subject)) throw forbidden()
    return (await ownAuditUnit(db, ability, action, subject)).id
  }
