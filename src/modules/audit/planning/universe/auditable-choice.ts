// The field for choosing an auditable area in a plan item's form. The chosen area supplies the item's name and agency.

import type {Problem} from '#lib'
import {cleanLines} from '#thai'
import type {RequestState} from '#web'
import type {Agency} from '../../agencies.ts'
import type {AuditableTable} from '../../tables.ts'
import {formatRiskScore} from '../risk/risk-assessment.ts'
import type {AuditableRow} from './auditable.store.ts'

/** The maximum number of auditable areas in the field. Other areas can be added to the plan from their own pages. */
const maxOffered = 300

/**
 * Builds the select field for an auditable area, highest risk first. Areas in `selectedIds` are included even beyond
 * the limit.
 */
export function buildAuditableAreaSelect(
  auditables: readonly AuditableTable[],
  selectedIds: readonly unknown[],
  agencies: readonly Agency[],
) {
  const byId = new Map(agencies.map((agency) => [agency.id, agency]))
  const offered = auditables
    .filter(({withinRemit}) => withinRemit === 1)
    .sort((a, b) => (b.risk ?? 0) - (a.risk ?? 0))
    .filter(({id}, at) => at < maxOffered || selectedIds.includes(id))
  return {
    name: 'auditableId',
    kind: 'select' as const,
    label: 'audit.planForm.item.auditableId',
    help: 'audit.planForm.item.auditableHelp',
    blank: 'audit.planForm.item.noThing',
    optional: true,
    options: offered.map(({id, name, agencyId, risk}) => ({
      value: id,
      label: `${risk === null ? '–' : formatRiskScore(risk)} · ${name} · ${byId.get(agencyId)?.name ?? ''}`,
    })),
    fills: Object.fromEntries(offered.map(({id, name, agencyId}) => [id, {what: name, agencyId}])),
  }
}

const isBlank = (typed: unknown) => typed === undefined || (typeof typed === 'string' && cleanLines(typed) === '')

/** Returns the form body with an empty name or agency filled in from the chosen auditable area. */
export const fillFormFromAuditable = (
  auditable: AuditableRow | undefined,
  body: RequestState['body'],
): RequestState['body'] => ({
  ...body,
  ...(auditable && isBlank(body.what) && {what: auditable.name}),
  ...(auditable && isBlank(body.agencyId) && {agencyId: auditable.agencyId}),
})

/**
 * Validates that a plan item has the same agency as its auditable area. Any agency is accepted if the area's agency has
 * been closed.
 */
export const validateAuditableAgency = (auditable: AuditableRow | undefined, agencyId: unknown): Problem[] =>
  auditable && auditable.agencyClosedOn === null && auditable.agencyId !== agencyId
    ? [{field: 'agencyId', message: {key: 'audit.problem.otherAgency', values: {agency: auditable.agencyName}}}]
    : []
