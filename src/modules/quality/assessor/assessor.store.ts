import {type Ability, entity, type Reader} from '#core'
import {assessorPath, assessorSubject} from './assessor.ts'
import type {AssessorTable} from './tables.ts'

export const assessors = entity('assessor', {
  subject: assessorSubject,
  event: 'quality.assessor',
  name: 'name',
  page: {label: 'assessor.record.assessor', messages: 'assessor', href: assessorPath},
  lists: ['qualifications'],
  // his relatives, and people who only have his name, are nobody's business in the trail
  unlogged: ['kin', 'namesakes'],
})

/** By name. An office knows a few dozen. */
export const visibleAssessors = (db: Reader, ability: Ability): Promise<AssessorTable[]> =>
  assessors.all(db, ability).orderBy('name').orderBy('id').execute()

export const assessorsById = async (db: Reader, ids: readonly string[]): Promise<AssessorTable[]> =>
  ids.length === 0 ? [] : db.selectFrom('assessor').selectAll().where('id', 'in', ids).orderBy('id').execute()
