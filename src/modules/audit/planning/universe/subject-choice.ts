// The field for choosing an auditable area in a plan item's form. The chosen area supplies the item's name and agency.

import type {Problem} from '#lib'
import {cleanLines} from '#thai'
import type {State} from '#web'
import type {Agency} from '../../agencies.ts'
import type {AuditableTable} from '../../tables.ts'
import {formatRisk} from '../risk/risk-assessment.ts'
import type {AuditableRow} from './auditable.store.ts'

/** The maximum number of auditable areas in the field. Other areas can be added to the plan from their own pages. */
const maxOffered = 300

/**
 * Builds the select field for an auditable area, highest risk first. Areas in `selectedIds` are included even beyond
 * the limit.
 */
export function subjectField(
  things: readonly AuditableTable[],
  wanted: readonly unknown[],
  agencies: readonly Agency[],
) {
  const byId = new Map(agencies.map((agency) => [agency.id, agency]))
  const offered = things
    .filter(({withinRemit}) => withinRemit === 1)
    .sort((a, b) => (b.risk ?? 0) - (a.risk ?? 0))
    .filter(({id}, at) => at < maxOffered || wanted.includes(id))
  return {
    name: 'auditableId',
    kind: 'select' as const,
    label: 'audit.planForm.item.auditableId',
    help: 'audit.planForm.item.auditableHelp',
    blank: 'audit.planForm.item.noThing',
    optional: true,
    options: offered.map(({id, name, agencyId, risk}) => ({
      value: id,
      label: `${risk === null ? '–' : formatRisk(risk)} · ${name} · ${byId.get(agencyId)?.name ?? ''}`,
    })),
    fills: Object.fromEntries(offered.map(({id, name, agencyId}) => [id, {what: name, agencyId}])),
  }
}

const isBlank = (typed: unknown) => typed === undefined || (typeof typed === 'string' && cleanLines(typed) === '')

/** Returns the form body with an empty name or agency filled in from the chosen auditable area. */
export const filledFrom = (thing: AuditableRow | undefined, body: State['body']): State['body'] => ({
  ...body,
  ...(thing && isBlank(body.what) && {what: thing.name}),
  ...(thing && isBlank(body.agencyId) && {agencyId: thing.agencyId}),
})

/**
 * Validates that a plan item has the same agency as its auditable area. Any agency is accepted if the area's agency has
 * been closed.
 */
export const agencyProblems = (thing: AuditableRow | undefined, agencyId: unknown): Problem[] =>
  thing && thing.agencyClosedOn === null && thing.agencyId !== agencyId
    ? [{field: 'agencyId', message: {key: 'audit.problem.otherAgency', values: {agency: thing.agencyName}}}]
    : []
