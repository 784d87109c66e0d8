// Adds the officials who are ticked in a list to a course, with their result if the course is over.
import {z} from 'zod'
import {can, canSome, mapInBatches, yieldToEventLoop} from '#core'
import {forbidden, invalid, invalidField, type Problem, pluckIds, Refusal} from '#lib'
import {findRootUnitId} from '#modules/compliance'
import {onOfficials, type SelectedOfficial} from '#modules/personnel'
import {type BulkContext, defineBulkAction} from '#services/lists'
import {buildTranslatedOptions, field, type Input, parseFields} from '#web'
import {buildFieldError} from '#web/fields'
import {assertDevelopmentYearOpen, isDevelopmentYearClosed} from '../year/year.ts'
import * as act from './course.actions.ts'
import {courseDatesAndPlaces} from './course.invariants.ts'
import {listCourseParticipants, listCoursesWithAttendance, loadCoursesWithOccupiedPlaces} from './course.store.ts'
import {
  coursePath,
  courseResults,
  courseSubject,
  courses,
  coursesPath,
  occupiesCoursePlace,
  participantSubject,
} from './course.ts'

const newCourse = 'new'
const finalResults = courseResults.filter((result) => result !== 'named')

/** These fields are sent for an existing course too, so only `readCourse` parses them. */
const newCourseFields = Object.fromEntries(
  Object.entries(act.courseFields).map(([name, {widget}]) => {
    const texts = {label: `course.field.${name}`, ...(widget.help && {help: `course.help.${name}`})}
    return [name, field.custom({...widget, ...texts, shownIf: {field: 'courseId', is: [newCourse]}}, z.unknown())]
  }),
)

const fields = {
  courseId: field.reference({label: 'course.one', help: true}),
  ...newCourseFields,
  result: field.select(finalResults, 'course.result', {
    label: 'course.field.result',
    optional: true,
    blank: 'course.result.named',
    help: 'course.problem.notOver',
  }),
  cost: field.money(
    {zero: true},
    {label: 'course.field.cost', optional: true, help: true, shownIf: {field: 'result', is: finalResults}},
  ),
}
type Entered = Input<typeof fields>

const rowFields = {certificate: field.text(240, {label: 'course.field.certificate', optional: true})}

/**
 * Loads the chosen course, or parses the new one, which has no `id` yet.
 * @throws Refusal
 */
async function readCourse(context: BulkContext, input: Partial<Entered>) {
  const {db, tx, ability, today} = context
  const {courseId = ''} = input
  if (courseId === newCourse) {
    const unitId = (await findRootUnitId(db)) ?? ''
    if (!can(ability, 'edit', courseSubject, {unitId})) throw forbidden()
    const typed = parseFields(act.courseFields, input, (partial) => act.validateCourse(partial, today))
    return {...(await act.buildCourseColumns(context, unitId, typed)), id: null, cost: null, version: 1, typed}
  }
  const course = await (tx ? courses.lockForUpdate(tx, courseId, 'read', null) : courses.one(db, ability, courseId))
  if (!course) throw invalidField('courseId', 'form.choiceUnknown')
  if (course.state === 'cancelled') throw invalidField('courseId', 'course.problem.cancelled')
  await assertDevelopmentYearOpen(db, course)
  return course
}

async function validateCourseAndResult(input: Partial<Entered>, context: BulkContext): Promise<Problem[]> {
  try {
    const course = await readCourse(context, input)
    if (!input.result) return []
    if (!can(context.ability, 'edit', courseSubject, course)) return [buildFieldError('result', 'refusal.forbidden')]
    if (course.endsOn > context.today) return [buildFieldError('result', 'course.problem.notOver')]
    return input.cost === null && course.cost === null ? [buildFieldError('cost', 'form.required')] : []
  } catch (error) {
    if (!(error instanceof Refusal)) throw error
    return error.problems.length > 0 ? error.problems : [{field: 'courseId', message: error.reason}]
  }
}

/** Lists the courses that can take another participant. */
async function listOpenCourses({db, ability}: BulkContext) {
  const open = []
  const uncancelled = (await listCoursesWithAttendance(db, ability)).filter(({state}) => state !== 'cancelled')
  for (const [year, group] of Map.groupBy(uncancelled, ({fiscalYear}) => fiscalYear))
    if (!(await isDevelopmentYearClosed(db, group[0]?.unitId ?? '', year))) open.push(...group)
  const counted = open.length > 0 ? await loadCoursesWithOccupiedPlaces(db, pluckIds(open)) : []
  const full = new Set(pluckIds(counted.filter(({named, places}) => named >= places)))
  return open.filter(({id}) => !full.has(id))
}

export const recordCourseOfOfficials = defineBulkAction<SelectedOfficial, typeof fields, typeof rowFields>({
  ...onOfficials,
  path: `${coursesPath}/selection`,
  messages: 'course.bulk',
  allows: (ability) => canSome(ability, 'name', participantSubject),
  fields,
  rowFields: ({result}) => (result === 'passed' ? rowFields : {}),
  async widgets(context) {
    const {ability, today, t} = context
    const open = await listOpenCourses(context)
    const options = open.map(({id, title, startsOn}) => ({
      value: id,
      label: t('course.bulk.option', {title, startsOn}),
    }))
    if (!canSome(ability, 'edit', courseSubject))
      return {...Object.fromEntries(Object.keys(fields).map((name) => [name, null])), courseId: {options}}
    const onlyIf = {field: 'courseId', is: [newCourse, ...pluckIds(open.filter(({endsOn}) => endsOn <= today))]}
    return {
      courseId: {options: [{value: newCourse, label: t('course.bulk.newCourse')}, ...options]},
      result: {
        options: buildTranslatedOptions(finalResults, 'course.result', t).map((option) => ({...option, onlyIf})),
      },
    }
  },
  suggest: () => ({provider: 'own', trainingKind: 'course'}),
  check: validateCourseAndResult,
  async plan(context, officials, input, rowInputOf) {
    const {db, ability, actor, today, t} = context
    const {result} = input
    const course = await readCourse(context, input)
    const {title, startsOn, places} = course
    const existing = course.id === null ? [] : await listCourseParticipants(db, course.id)
    const named = new Set(existing.map(({officialId}) => officialId))
    // For a former official, the check reads the whole staff in one long query.
    await yieldToEventLoop()
    const findNomineeRefusal = await act.createNomineeCheck(context, course.unitId, startsOn, officials)
    const posts = await act.loadPositionsAtStart(context, course, result ? pluckIds(officials) : [])
    function findRefusal(official: SelectedOfficial) {
      const {id: officialId} = official
      const refusal = findNomineeRefusal(official) ?? (named.has(officialId) ? 'course.bulk.alreadyNamed' : null)
      if (refusal || !result || can(ability, 'judge', participantSubject, {...posts.get(officialId), officialId}))
        return refusal
      return officialId === actor.officialId ? 'course.bulk.ownResult' : 'refusal.forbidden'
    }
    const refusals = await mapInBatches(officials, findRefusal)
    const accepted = new Set(pluckIds(officials.filter((_, at) => refusals[at] === null)))
    const added = occupiesCoursePlace({result: result ?? 'named'}) ? accepted.size : 0
    const occupied = existing.filter(occupiesCoursePlace).length + added
    const full = added > 0 ? courseDatesAndPlaces.listProblems(today, {places, named: occupied}) : []
    if (full.length > 0) throw invalid(full)
    const change = `${t('course.bulk.option', {title, startsOn})}: ${t(`course.result.${result ?? 'named'}`)}`
    return {
      outcomes: officials.map(({id}, at) => ({id, change, refusals: refusals[at] ? [t(refusals[at])] : []})),
      async write(tx) {
        const id =
          course.id === null ? await act.addCourseToDevelopmentPlan(tx, course.unitId, course.typed) : course.id
        await act.nominateParticipants(tx, id, [...accepted], '')
        if (!result) return coursePath(id)
        const rows = (await listCourseParticipants(tx.db, id))
          .filter(({officialId}) => accepted.has(officialId))
          .map(({id: key, officialId}) => ({key, result, certificate: rowInputOf(officialId).certificate ?? null}))
        const cost = input.cost ?? course.cost ?? 0
        await act.recordCourseResults(tx, id, {rows, cost, reason: null, version: course.version})
        return coursePath(id)
      },
    }
  },
})
