import {can} from '#core'
import type {ResponsibilityKind} from '#services/handover'
import {listMandates} from './mandate.store.ts'
import {mandatePath, mandateState} from './mandate.ts'

/**
 * Lists a person's mandates among the responsibilities in a handover. Mandates have no transfer function (`pass`),
 * because only a new order can authorise a successor.
 */
const mandate: ResponsibilityKind = {
  label: 'mandate.title',
  columns: ['mandate.account_id'],
  dated: true,
  mayLapse: true,
  of: async (db, {officialId}, day, t) =>
    (await listMandates(db, {officialId}))
      .filter((row) => row.fromDay < day && ['in-force', 'waiting'].includes(mandateState(row, day)))
      .map((row) => ({
        id: row.id,
        label: `${t(`role.${row.office}`)} · ${row.orderNumber}`,
        href: mandatePath(row.id),
        mayRead: (ability) => can(ability, 'read', 'Mandate', row),
        mayPass: (ability) => can(ability, 'end', 'Mandate', row),
      })),
}

export const responsibilities = {mandate}
