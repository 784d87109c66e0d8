// A training course in the year's development plan, and the participants nominated for it.
import {canSome, entity, type Translate} from '#core'
import type {Day} from '#thai'
import {createOfficialNameLookup} from '../names.store.ts'
import {developmentEditorRoles, developmentPath, type VersionedRowColumns} from '../year/year.ts'

declare module '#core' {
  interface Permissions {
    CourseParticipant: 'read' | 'name' | 'judge'
  }
}

/** The types of course provider. `ocsc` is the Office of the Civil Service Commission (สำนักงาน ก.พ.). */
export const courseProviders = ['own', 'ocsc', 'other'] as const
/** The types of training, which match those of a training entry in the personnel file. */
export const trainingKinds = ['course', 'seminar', 'visit', 'online'] as const
/**
 * A participant's possible results. `named` means nominated, with no result yet. Both `passed` and `failed` count as
 * attendance.
 */
export const courseResults = ['named', 'passed', 'failed', 'absent'] as const

declare module '#core' {
  interface Database {
    course: Course
    courseParticipant: CourseParticipant
  }
}

export type Course = VersionedRowColumns & {
  /** The ID of the province. */
  unitId: string
  /** The fiscal year in which the course starts. */
  fiscalYear: number
  title: string
  need: string | null
  provider: (typeof courseProviders)[number]
  organiser: string | null
  letter: string | null
  trainingKind: (typeof trainingKinds)[number]
  startsOn: Day
  endsOn: Day
  hours: number
  venue: string | null
  audience: string | null
  places: number
  budget: number
  funds: string | null
  cost: number | null
  state: 'planned' | 'held' | 'cancelled'
  reason: string | null
}

/** A course participant, with the unit, position and level held on the course's start date. */
export type CourseParticipant = VersionedRowColumns & {
  courseId: string
  officialId: string
  unitId: string
  post: string | null
  positionLevel: string | null
  result: (typeof courseResults)[number]
  certificate: string | null
}

export const occupiesCoursePlace = ({result}: Pick<CourseParticipant, 'result'>): boolean => result !== 'absent'

export const courseSubject = 'Course'
export const participantSubject = 'CourseParticipant'
export const coursesPath = `${developmentPath}/courses`
export const coursePath = (id: string): string => `${coursesPath}/${id}`

export const courses = entity('course', {
  subject: courseSubject,
  event: 'development.course',
  name: 'title',
  page: {
    label: 'course.one',
    messages: 'course',
    href: coursePath,
    fields: (ability) => (field) => field !== 'participant' || canSome(ability, 'edit', courseSubject),
  },
})

/**
 * The course participant entity. Its change history is separate from the course's history, which everyone can read and
 * which must not reveal individual results. Users cannot record their own result.
 */
export const courseParticipants = entity('courseParticipant', {
  subject: participantSubject,
  event: 'development.participant',
  name: createOfficialNameLookup('courseParticipant'),
  known: ['courseId'],
  unlogged: ['officialId'],
  page: {
    label: 'course.participant',
    messages: 'course',
    abilities({allow, forbid, units, actor: {officialId}}) {
      allow('read', participantSubject, {unitId: {$in: units('governor', 'deputy-governor', 'head-of-office')}})
      allow(['read', 'name'], participantSubject, {
        unitId: {$in: units(...developmentEditorRoles, 'agency-hr-clerk', 'unit-head')},
      })
      allow('judge', participantSubject, {unitId: {$in: units(...developmentEditorRoles)}})
      if (officialId === null) return
      allow('read', participantSubject, {officialId})
      forbid('judge', participantSubject, {officialId})
    },
  },
})

export function courseBadge({state, endsOn}: Course, today: Day, t: Translate) {
  if (state === 'planned' && endsOn < today) return {label: t('course.awaitsResults'), tone: 'attention'}
  return {label: t(`course.state.${state}`), tone: {planned: 'info', held: 'good', cancelled: 'neutral'}[state]}
}
