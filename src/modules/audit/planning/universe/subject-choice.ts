// Choosing a thing of the universe in the form of a plan's item, which then has its name and agency.

import type {Problem} from '#lib'
import {cleanLines} from '#thai'
import type {State} from '#web'
import type {Agency} from '../../agencies.ts'
import type {AuditableTable} from '../../tables.ts'
import {formatRisk} from '../risk/risk-assessment.ts'
import type {AuditableRow} from './auditable.store.ts'

/** The most things a form offers. Any other can be added from its own page. */
const maxOffered = 300

/** The field, with the highest risks first. `wanted`: what is selected already. */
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

/** The form with the thing's name and agency where these were left empty. */
export const filledFrom = (thing: AuditableRow | undefined, body: State['body']): State['body'] => ({
  ...body,
  ...(thing && isBlank(body.what) && {what: thing.name}),
  ...(thing && isBlank(body.agencyId) && {agencyId: thing.agencyId}),
})

/** A thing is audited at its own agency or, once that is closed, at whichever has taken over. */
export const agencyProblems = (thing: AuditableRow | undefined, agencyId: unknown): Problem[] =>
  thing && thing.agencyClosedOn === null && thing.agencyId !== agencyId
    ? [{field: 'agencyId', message: {key: 'audit.problem.otherAgency', values: {agency: thing.agencyName}}}]
    : []
