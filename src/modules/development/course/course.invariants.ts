import {defineInvariant, type Violation} from '#core'
import {validateStartBeforeEnd} from '../requested-year.ts'
import {listCourseIdsOfParticipants, loadCoursesWithOccupiedPlaces} from './course.store.ts'
import {type Course, courseSubject, participantSubject} from './course.ts'

type CourseWithPlaces = Partial<Pick<Course, 'startsOn' | 'endsOn' | 'state' | 'places'>> & {named: number}

/** A course ends after it starts, has results only once it has ended, and has a place for everybody who is not absent. */
export const courseDatesAndPlaces = defineInvariant({
  name: 'development.course',
  record: courseSubject,
  table: 'course',
  correctedBy: 'edit',
  touchedBy: {
    hears: [participantSubject],
    ids: (db, events) => listCourseIdsOfParticipants(db, new Set(events.map(({subjectId}) => subjectId))),
  },
  load: loadCoursesWithOccupiedPlaces,
  check(course: CourseWithPlaces, today) {
    const {state, endsOn = today, named, places = named} = course
    const violations: Violation[] = validateStartBeforeEnd(course)
    if (state === 'held' && endsOn > today) violations.push({field: 'endsOn', message: {key: 'course.problem.held'}})
    if (named > places) {
      const message = {key: 'course.problem.full', values: {places, named}}
      violations.push({field: ['places', 'names'], message, size: named - places})
    }
    return violations
  },
})
