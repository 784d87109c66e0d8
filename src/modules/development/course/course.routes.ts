import {can, canSome, type Deps, type Translate} from '#core'
import {forbidden, pluckIds} from '#lib'
import {withNamesOnDate} from '#modules/personnel'
import {loadTimeline} from '#services/history'
import {formatBaht, fullName, type Lang} from '#thai'
import {
  type Ctx,
  confirmButton,
  correctionReason,
  createRecordByIdLoader,
  fact,
  field,
  formGroup,
  pageHead,
  parseQueryParams,
  type Routes,
  show,
  translatorFor,
} from '#web'
import {multipleChoiceSchema, optionalText} from '#web/fields'
import {developmentYearCrumbs, formatTrainingPeriod, requireDevelopmentYear} from '../requested-year.ts'
import {countDevelopmentNeeds, type DevelopmentYearKey} from '../year/year.store.ts'
import {developmentYearPath, isDevelopmentYearClosed} from '../year/year.ts'
import * as act from './course.actions.ts'
import {listCourseCandidates, listCourseParticipants, listVisibleParticipants} from './course.store.ts'
import {
  type Course,
  courseBadge,
  coursePath,
  courseSubject,
  courses,
  occupiesCoursePlace,
  participantSubject,
} from './course.ts'

const courseRoute = coursePath(':id')
const maxNameListLength = 40_000

const nominationFields = {
  planned: field.asRemovableField(field.custom({kind: 'checkboxes'}, multipleChoiceSchema<string>([]))),
  names: field.textarea(maxNameListLength, {help: true, rows: 8, optional: true}),
}

const courseCrumbs = (record: DevelopmentYearKey | Course, t: Translate) => [
  ...developmentYearCrumbs(record.fiscalYear, t),
  ...('id' in record ? [{label: record.title, href: coursePath(record.id)}] : []),
]

export function courseRoutes(router: Routes, deps: Deps): void {
  const readable = createRecordByIdLoader(deps, courses, 'read')
  const editable = createRecordByIdLoader(deps, courses, 'edit')
  const form = formGroup(router, deps, {messages: 'course', above: courseCrumbs})
  async function suggestNeeds(year: DevelopmentYearKey, ctx: Ctx) {
    const {all} = await countDevelopmentNeeds(deps.db, ctx.state.caller.ability, year, deps.clock.today())
    return {need: field.text(240, {optional: true, help: true, suggestions: all.slice(0, 40).map(({need}) => need)})}
  }
  form('new', {
    path: coursePath('new'),
    load: (ctx: Ctx) => requireDevelopmentYear(ctx, deps, 'edit'),
    fields: act.courseFields,
    adapt: suggestNeeds,
    values: (_, ctx) => ({need: parseQueryParams(ctx).need, provider: 'own', trainingKind: 'course'}),
    page: ({fiscalYear}) => ({action: developmentYearPath(fiscalYear, '/courses/new')}),
    check: (input) => act.validateCourse(input, deps.clock.today()),
    run: (tx, {unitId}, input) => act.addCourseToDevelopmentPlan(tx, unitId, input),
    redirect: coursePath,
    created: true,
  })
  form('edit', {
    path: `${courseRoute}/edit`,
    async load(ctx: Ctx) {
      const course = await editable(ctx)
      const named = (await listCourseParticipants(deps.db, course.id)).filter(occupiesCoursePlace).length
      return {...course, named}
    },
    fields: act.courseFields,
    adapt: suggestNeeds,
    merges: true,
    values: (course) => course,
    version: ({version}) => version,
    check: (input, course) => act.validateCourse(input, deps.clock.today(), course),
    run: (tx, {id}, input, {version}) => act.correctCourse(tx, id, input, version),
  })
  form('cancellation', {
    path: `${courseRoute}/cancellation`,
    load: editable,
    fields: {reason: field.textarea(2000, {rows: 2})},
    version: ({version}) => version,
    run: (tx, {id}, {reason}, {version}) => act.cancelCourse(tx, id, reason, version),
  })
  form('reopening', {
    path: `${courseRoute}/reopening`,
    load: editable,
    fields: {reason: correctionReason},
    version: ({version}) => version,
    follows: async (db, {id}, t) => [
      {
        label: t('course.result.passed'),
        value: String((await listCourseParticipants(db, id)).filter(({result}) => result === 'passed').length),
      },
    ],
    run: (tx, {id}, {reason}, {version}) => act.reopenCourse(tx, id, reason, version),
  })
  form('participants', {
    path: `${courseRoute}/participants`,
    async load(ctx: Ctx) {
      const course = await readable(ctx)
      if (!canSome(ctx.state.caller.ability, 'name', participantSubject)) throw forbidden()
      return course
    },
    fields: nominationFields,
    async adapt(course, {state: {caller, body}}) {
      const candidates = await listCourseCandidates(deps.db, caller.ability, course)
      const options = candidates
        .filter((official) => can(caller.ability, 'name', participantSubject, official))
        .map((official) => ({value: official.id, label: fullName(official), help: official.unitName}))
      if (options.length === 0 && !body.planned)
        return {
          planned: null,
          names: field.withSchema(
            field.textarea(maxNameListLength, {help: true, rows: 8}),
            optionalText(maxNameListLength),
          ),
        }
      // Also accept the IDs of current participants. Another user may have nominated a ticked candidate while this form
      // was open, which should not cause a validation error.
      const named = (await listCourseParticipants(deps.db, course.id)).map(({officialId}) => officialId)
      const known = multipleChoiceSchema([...pluckIds(candidates), ...named])
      return {planned: field.custom({kind: 'checkboxes', options, optional: true}, known)}
    },
    run: (tx, {id}, {planned, names}) => act.nominateParticipants(tx, id, planned ?? [], names ?? ''),
  })
  form('results', {
    path: `${courseRoute}/results`,
    async load(ctx: Ctx) {
      const course = await editable(ctx)
      return {...course, people: await listVisibleParticipants(deps.db, ctx.state.caller.ability, 'judge', course.id)}
    },
    fields: act.courseResultFields,
    adapt: ({people}, ctx) => ({rows: act.buildCourseResultFields(people, ctx.state.body)}),
    widgets: ({state}) => (state === 'planned' ? {reason: null} : {}),
    values: ({state, cost, people}) =>
      Object.fromEntries([
        ['cost', cost],
        // Results default to 'passed' on first entry, because most participants pass.
        ...people.map(({id, result}) => [`result-${id}`, state === 'planned' ? 'passed' : result]),
        ...people.map(({id, certificate}) => [`certificate-${id}`, certificate]),
      ]),
    version: ({version}) => version,
    lead: ({title}) => ({title}),
    page: (_, t) => ({verb: t('course.form.results.title')}),
    check: (input, {people}) => act.validateCourseResults(input, people),
    run: (tx, {id}, input, {version}) => act.recordCourseResults(tx, id, {...input, version}),
  })
  form('withdrawal', {
    postTo: `${courseRoute}/participants/:participant/removal`,
    load: readable,
    run: (tx, {id}, _, {param}) => act.withdrawCourseNomination(tx, id, param('participant')),
    flash: 'course.said.withdrawn',
  })
  router.get(courseRoute, async (ctx) => showCourse(ctx, deps, await readable(ctx)))
}

const tones = {named: 'info', passed: 'good', failed: 'attention', absent: 'neutral'}

function buildCourseFacts(course: Course, lang: Lang, t: Translate) {
  const {need, letter, venue, audience, funds, reason, cost} = course
  const payload = {
    need,
    provider: course.organiser ?? t(`course.provider.${course.provider}`),
    letter,
    trainingKind: t(`trail.value.trainingKind.${course.trainingKind}`),
    period: formatTrainingPeriod(course, lang),
    hours: String(course.hours),
    venue,
    audience,
    budgetInBaht: formatBaht(course.budget),
    funds,
    costInBaht: cost === null ? null : formatBaht(cost),
    reason,
  }
  return Object.entries(payload).flatMap(([name, value]) =>
    value === null ? [] : [fact(t(`course.field.${name}`), value)],
  )
}

async function showCourse(ctx: Ctx, deps: Deps, course: Course): Promise<void> {
  const t = translatorFor(ctx)
  const today = deps.clock.today()
  const {caller, lang} = ctx.state
  const {ability} = caller
  const canEdit = can(ability, 'edit', courseSubject, course)
  const [all, people, closed, history] = await Promise.all([
    listCourseParticipants(deps.db, course.id),
    listVisibleParticipants(deps.db, ability, 'read', course.id).then((rows) =>
      withNamesOnDate(deps.db, rows, course.endsOn, ({officialId}) => officialId),
    ),
    isDevelopmentYearClosed(deps.db, course.unitId, course.fiscalYear),
    loadTimeline(deps, caller, courseSubject, course.id, lang),
  ])
  const path = coursePath(course.id)
  const isActive = course.state !== 'cancelled'
  const isOpen = isActive && !closed
  const free = Math.max(0, course.places - all.filter(occupiesCoursePlace).length)
  const went = all.filter(({result}) => result === 'passed' || result === 'failed').length
  const hasAllResults = course.state === 'held' && all.every(({result}) => result !== 'named')
  const link = (name: string, icon: string, may: boolean, text = name) =>
    may ? [{label: t(`course.form.${text}.title`), href: `${path}/${name}`, icon}] : []
  const [next = null, ...more] = [
    ...link(
      'results',
      'check',
      canEdit && isActive && course.endsOn <= today && all.length > 0,
      hasAllResults ? 'mendResults' : 'results',
    ),
    ...link('participants', 'plus', isOpen && free > 0 && canSome(ability, 'name', participantSubject)),
    ...link('edit', 'pencil', canEdit && isOpen),
    ...link('cancellation', 'close', canEdit && isOpen && course.state === 'planned'),
  ]
  const rows = people.map((person) => {
    const name = fullName(person)
    const action = `${path}/participants/${person.id}/removal`
    const removable = isOpen && person.result === 'named' && can(ability, 'name', participantSubject, person)
    return {
      id: person.id,
      name,
      unit: person.unitName,
      post: person.post,
      certificate: person.certificate,
      badge: {label: t(`course.result.${person.result}`), tone: tones[person.result]},
      removal: removable
        ? confirmButton({action, label: t('course.withdraw'), what: t('course.withdrawWhat', {name})}, t)
        : null,
    }
  })
  show(ctx, deps, 'development/course/show', {
    ...pageHead(course.title, ...developmentYearCrumbs(course.fiscalYear, t)),
    status: courseBadge(course, today, t),
    lead: t(`course.count.${course.state === 'held' ? 'held' : 'planned'}`, {
      places: course.places,
      named: all.length,
      free,
      went,
    }),
    next,
    more: [...more, ...link('reopening', 'close', canEdit && !closed && course.state !== 'planned')],
    rows,
    removes: rows.some(({removal}) => removal),
    hidden: all.length - people.length,
    facts: buildCourseFacts(course, lang, t),
    history: history.events,
  })
}
