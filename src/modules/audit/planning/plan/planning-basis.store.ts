import {type Reader, withEvents} from '#core'
import type {PlanningBasisTable} from '../../tables.ts'
import {basisFor, type PlanningBasis} from './planning-basis.ts'

export const bases = withEvents('planningBasis', {
  subject: 'AuditUnit',
  of: 'unitId',
  event: 'audit.planning-basis',
  own: ['recordedAt', 'recordedByName'],
  as: {fromYear: 'fiscalYear', sources: 'budgetSource'},
  lists: ['sources'],
  // the event says the weight of each factor, and the reason as its own
  unlogged: ['factors', 'reason'],
})

/** All planning bases of a unit, the latest first. */
export const basesOf = (db: Reader, unitId: string): Promise<PlanningBasisTable[]> =>
  db.selectFrom('planningBasis').selectAll().where('unitId', '=', unitId).orderBy('id', 'desc').execute()

/** The planning basis of a unit for a fiscal year. */
export const basisOfYear = async (db: Reader, unitId: string, year: number): Promise<PlanningBasis> =>
  basisFor(await basesOf(db, unitId), unitId, year)
