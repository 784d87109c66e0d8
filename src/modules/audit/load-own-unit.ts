import {type Action, canSome, type Deps, type Subject} from '#core'
import {forbidden} from '#lib'
import type {Ctx} from '#web'
import {requireOwnAuditUnit} from './own-unit.ts'

/**
 * Builds the `load` function of a form that creates a record. The function checks the permission and returns the ID of
 * the user's audit unit.
 */
export const loadOwnAuditUnitId =
  <S extends Subject>({db}: Deps, action: Action<S>, subject: S) =>
  async (ctx: Ctx): Promise<string> => {
    const {ability} = ctx.state.caller
    if (!canSome(ability, action, subject)) throw forbidden()
    return (await requireOwnAuditUnit(db, ability, action, subject)).id
  }
