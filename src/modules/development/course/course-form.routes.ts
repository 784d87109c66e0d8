import {can, canSome, type Deps, type Translate} from '#core'
import {conflict, forbidden} from '#lib'
import {formatBaht, fullName} from '#thai'
import {
  actionRoute,
  type Ctx,
  changing,
  type FormState,
  field,
  fieldsIn,
  formGroup,
  formPage,
  formRoute,
  loadById,
  optionsOf,
  queryOf,
  type Routes,
  show,
  translatorFor,
} from '#web'
import {choices, optionalText} from '#web/fields'
import {requestedYear, versionOf, yearCrumbs} from '../requested-year.ts'
import {needsOf, type Year} from '../year/year.store.ts'
import {isClosed, yearPath} from '../year/year.ts'
import * as act from './course.actions.ts'
import {candidatesFor, participantsFor, participantsOf} from './course.store.ts'
import * as it from './course.ts'
import {namePeople, withdrawName} from './participant.actions.ts'

const one = it.coursePath(':id')
const longestList = 40_000

const namingFields = {
  planned: field.omissible(field.custom({kind: 'checkboxes'}, choices<string>([]))),
  names: field.textarea(longestList, {help: true, rows: 8, optional: true}),
}

const above = (record: Year | it.Course, t: Translate) => [
  ...yearCrumbs(record.fiscalYear, t),
  ...('id' in record ? [{label: record.title, href: it.coursePath(record.id)}] : []),
]

export function courseFormRoutes(router: Routes, deps: Deps): void {
  const readable = loadById(deps, it.courses, 'read')
  const editable = loadById(deps, it.courses, 'edit')
  const form = formGroup(router, deps, {messages: 'course', above})
  async function suggestNeeds(year: Year, ctx: Ctx) {
    const {all} = await needsOf(deps.db, ctx.state.caller.ability, year, deps.clock.today())
    return {need: field.text(240, {optional: true, help: true, suggestions: all.slice(0, 40).map(({need}) => need)})}
  }
  form('new', {
    path: it.coursePath('new'),
    load: (ctx: Ctx) => requestedYear(ctx, deps, 'edit'),
    fields: act.courseFields,
    adapt: suggestNeeds,
    values: (_, ctx) => ({need: queryOf(ctx).need, provider: 'own', trainingKind: 'course'}),
    page: ({fiscalYear}) => ({action: yearPath(fiscalYear, '/courses/new')}),
    check: (input) => act.checkCourse(input, 0),
    run: (tx, {unitId}, input) => act.planCourse(tx, unitId, input),
    redirect: it.coursePath,
    created: true,
  })
  form('edit', {
    path: `${one}/edit`,
    async load(ctx: Ctx) {
      const course = await editable(ctx)
      const named = (await participantsOf(deps.db, course.id)).filter(act.takesPlace).length
      return {...course, named, closed: await isClosed(deps.db, course.unitId, course.fiscalYear)}
    },
    fields: act.courseFields,
    adapt: suggestNeeds,
    values: (course) => course,
    version: ({version}) => version,
    check(input, {named, closed}) {
      // nobody is asked to mend the fields of a form that cannot be saved
      if (closed) throw conflict('development.problem.closed')
      return act.checkCourse(input, named)
    },
    run: (tx, {id}, input, {version}) => act.correctCourse(tx, id, input, version),
  })
  form('cancellation', {
    path: `${one}/cancellation`,
    load: editable,
    fields: {reason: field.textarea(2000, {rows: 2})},
    version: ({version}) => version,
    run: (tx, {id}, {reason}, {version}) => act.cancelCourse(tx, id, reason, version),
  })
  form('participants', {
    path: `${one}/participants`,
    async load(ctx: Ctx) {
      const course = await readable(ctx)
      if (!canSome(ctx.state.caller.ability, 'name', it.participantSubject)) throw forbidden()
      return course
    },
    fields: namingFields,
    async adapt(course, {state: {caller, body}}) {
      const candidates = await candidatesFor(deps.db, caller.ability, course)
      const options = candidates
        .filter((official) => can(caller.ability, 'name', it.participantSubject, official))
        .map((official) => ({value: official.id, label: fullName(official), help: official.unitName}))
      if (options.length === 0 && !body.planned)
        return {
          planned: null,
          names: field.parsedBy(field.textarea(longestList, {help: true, rows: 8}), optionalText(longestList)),
        }
      // somebody who was ticked may have been named meanwhile
      const named = (await participantsOf(deps.db, course.id)).map(({officialId}) => officialId)
      const known = choices([...candidates.map(({id}) => id), ...named])
      return {planned: field.custom({kind: 'checkboxes', options, optional: true}, known)}
    },
    run: (tx, {id}, {planned, names}) => namePeople(tx, id, planned ?? [], names ?? ''),
  })

  const change = changing(readable, it.coursePath)
  formRoute(router, {
    path: `${one}/results`,
    show: async (ctx, formState) => showResults(ctx, deps, await editable(ctx), formState),
    submit: (ctx) =>
      change(ctx, deps, 'course.form.results.said', (tx, id) =>
        act.recordResults(tx, id, ctx.state.body, versionOf(ctx)),
      ),
  })
  actionRoute(router, `${one}/participants/:participant/removal`, (ctx) =>
    change(ctx, deps, 'course.said.withdrawn', (tx, id) => withdrawName(tx, id, String(ctx.params.participant))),
  )
}

/** Not declared, because it has two fields for each participant. */
async function showResults(ctx: Ctx, deps: Deps, course: it.Course, formState: FormState): Promise<void> {
  const t = translatorFor(ctx)
  const of = fieldsIn('course')
  const people = await participantsFor(deps.db, ctx.state.caller.ability, 'judge', course.id)
  const options = optionsOf(it.results, 'course.result', t)
  const own = people.flatMap((person) => {
    const values = {name: fullName(person)}
    return [
      of(act.resultField(person), 'select', {label: 'course.resultOf', values, options, blank: null}),
      of(act.certificateField(person), 'text', {
        label: 'course.certificateOf',
        values,
        max: 240,
        optional: true,
        width: 'medium',
      }),
    ]
  })
  // at first most have passed, and only the others need a choice
  const isFirst = course.state === 'planned'
  const typed = people.flatMap((person) => [
    [act.resultField(person), isFirst ? 'passed' : person.result],
    [act.certificateField(person), person.certificate],
  ])
  const reason = of('reason', 'textarea', {max: 2000, rows: 2, optional: true, help: true})
  const fields = [of('cost', 'money'), ...own, ...(isFirst ? [] : [reason])]
  const values = {...Object.fromEntries(typed), cost: course.cost === null ? '' : formatBaht(course.cost)}
  const title = t('course.form.results.title')
  const back = it.coursePath(course.id)
  const texts = {title, lead: t('course.form.results.lead'), verb: title}
  const place = {...texts, above: above(course, t), action: `${back}/results`, back, version: course.version}
  show(ctx, deps, 'form', formPage(place, fields, formState, t, values), formState.status)
}
