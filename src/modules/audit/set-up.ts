// Errors for missing setup, such as an audit unit without auditors. Forms raise them on opening, before the user enters
// anything.

import type {Deps} from '#core'
import {conflict, Refusal} from '#lib'
import type {Ctx} from '#web'
import {requireOwnAuditUnit} from './own-unit.ts'
import {visibleAuditors} from './planning/auditor/auditor.store.ts'
import {auditorsPath} from './planning/auditor/auditor.ts'
import {universeYearPath} from './planning/universe/auditable.ts'

const remedy = {label: 'auditStart.auditors.label', href: auditorsPath}

/** Builds the error for an account that has an auditor's role but is not linked to an official. */
export const buildAccountWithoutOfficialError = (key: string) => new Refusal('forbidden', {key}, [], {remedy})

/** Builds a form's `requireOpen` check, which fails if the audit unit has no auditors to choose from. */
export const createHasAuditorsCheck =
  ({db}: Deps) =>
  async (_: unknown, {state}: Ctx): Promise<void> => {
    const {ability} = state.caller
    await requireOwnAuditUnit(db, ability, 'read', 'AuditUnit')
    if ((await visibleAuditors(db, ability)).length === 0) throw conflict('audit.problem.noAuditors', {remedy})
  }

/** Builds a refusal's `detail` with a link to the plan page at `href`, where the user can fix the plan's items. */
export const buildFixPlanItemsHint = (href: string) => ({remedy: {label: 'auditStart.toItems', href}})

export const buildFixAuditUniverseHint = (year: number) => ({
  remedy: {label: 'auditStart.universe.label', href: universeYearPath(year)},
})
