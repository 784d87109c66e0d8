// Refusals for what the office has not set up yet. A form gives them before anything is typed.

import type {Deps} from '#core'
import {conflict, Refusal} from '#lib'
import type {Ctx} from '#web'
import {ownAuditUnit} from './own-unit.ts'
import {visibleAuditors} from './planning/auditor/auditor.store.ts'
import {auditorsPath} from './planning/auditor/auditor.ts'
import {universeOf} from './planning/universe/auditable.ts'

const remedy = {label: 'auditStart.auditors.label', href: auditorsPath}

/** For an account that has the role, but belongs to no official. */
export const unlinkedAccount = (key: string) => new Refusal('forbidden', {key}, [], {remedy})

/** A `requireOpen` for a form in which an auditor must be chosen. */
export const requireAuditors =
  ({db}: Deps) =>
  async (_: unknown, {state}: Ctx): Promise<void> => {
    const {ability} = state.caller
    await ownAuditUnit(db, ability, 'read', 'AuditUnit')
    if ((await visibleAuditors(db, ability)).length === 0) throw conflict('audit.problem.noAuditors', {remedy})
  }

/** The `detail` of a refusal that is put right among a plan's items, by the path of its page. */
export const toItems = (href: string) => ({remedy: {label: 'auditStart.toItems', href}})

export const toUniverse = (year: number) => ({remedy: {label: 'auditStart.universe.label', href: universeOf(year)}})
