import {can, canSome, type Deps, type Translate} from '#core'
import {forbidden, idsOf} from '#lib'
import {fullName} from '#thai'
import {type Ctx, correctionReason, field, formGroup, loadById, queryOf, type Routes} from '#web'
import {choices, optionalText} from '#web/fields'
import {requestedYear, yearCrumbs} from '../requested-year.ts'
import {needsOf, type Year} from '../year/year.store.ts'
import {yearPath} from '../year/year.ts'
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
      return {...course, named}
    },
    fields: act.courseFields,
    adapt: suggestNeeds,
    values: (course) => course,
    version: ({version}) => version,
    check: (input, {named}) => act.checkCourse(input, named),
    run: (tx, {id}, input, {version}) => act.correctCourse(tx, id, input, version),
  })
  form('cancellation', {
    path: `${one}/cancellation`,
    load: editable,
    fields: {reason: field.textarea(2000, {rows: 2})},
    version: ({version}) => version,
    run: (tx, {id}, {reason}, {version}) => act.cancelCourse(tx, id, reason, version),
  })
  form('reopening', {
    path: `${one}/reopening`,
    load: editable,
    fields: {reason: correctionReason},
    version: ({version}) => version,
    follows: async (db, {id}, t) => [
      {
        label: t('course.result.passed'),
        value: String((await participantsOf(db, id)).filter(({result}) => result === 'passed').length),
      },
    ],
    run: (tx, {id}, {reason}, {version}) => act.reopenCourse(tx, id, reason, version),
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
      const known = choices([...idsOf(candidates), ...named])
      return {planned: field.custom({kind: 'checkboxes', options, optional: true}, known)}
    },
    run: (tx, {id}, {planned, names}) => namePeople(tx, id, planned ?? [], names ?? ''),
  })
  form('results', {
    path: `${one}/results`,
    async load(ctx: Ctx) {
      const course = await editable(ctx)
      return {...course, people: await participantsFor(deps.db, ctx.state.caller.ability, 'judge', course.id)}
    },
    fields: act.resultFields,
    adapt: ({people}, ctx) => ({rows: act.resultRows(people, ctx.state.body)}),
    widgets: ({state}) => (state === 'planned' ? {reason: null} : {}),
    values: ({state, cost, people}) =>
      Object.fromEntries([
        ['cost', cost],
        // at first most have passed, and only the others need a choice
        ...people.map(({id, result}) => [`result-${id}`, state === 'planned' ? 'passed' : result]),
        ...people.map(({id, certificate}) => [`certificate-${id}`, certificate]),
      ]),
    version: ({version}) => version,
    page: (_, t) => ({verb: t('course.form.results.title')}),
    check: (input, {people}) => act.checkResults(input, people),
    run: (tx, {id}, input, {version}) => act.recordResults(tx, id, {...input, version}),
  })
  form('withdrawal', {
    postTo: `${one}/participants/:participant/removal`,
    load: readable,
    run: (tx, {id}, _, {param}) => withdrawName(tx, id, param('participant')),
    flash: 'course.said.withdrawn',
  })
}
