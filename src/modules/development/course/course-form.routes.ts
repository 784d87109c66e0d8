import {can, canSome, type Deps, type Tx, transact} from '#core'
import {forbidden, notFound} from '#lib'
import {formatBaht, fullName} from '#thai'
import {
  actionRoute,
  type Ctx,
  callerOf,
  changing,
  type FieldDefinition,
  type FormValues,
  fieldsIn,
  formPage,
  formRoute,
  optionsOf,
  queryOf,
  type Routes,
  show,
  translatorFor,
} from '#web'
import {type Body, requestedYear, typedPeriod, yearCrumbs} from '../requested-year.ts'
import {needsOf, type Year} from '../year/year.store.ts'
import {yearPath} from '../year/year.ts'
import * as act from './course.actions.ts'
import {candidatesFor, participantsFor} from './course.store.ts'
import * as it from './course.ts'
import {longestList, namePeople, withdrawName} from './participant.actions.ts'

/** The course of the address. @throws Refusal not-found */
export async function openCourse(ctx: Ctx, {db}: Deps): Promise<it.Course> {
  const course = await it.courses.one(db, ctx.state.caller.ability, String(ctx.params.id))
  if (!course) throw notFound()
  return course
}

type Shown = {fields: FieldDefinition[]; values?: FormValues}

const of = fieldsIn('course')
const rowOf = (name: string, more = {}) => of(name, 'text', {max: 240, optional: true, ...more})
const reason = (more = {}) => of('reason', 'textarea', {max: 2000, rows: 2, ...more})

async function courseFields(year: Year, ctx: Ctx, {db, clock}: Deps): Promise<FieldDefinition[]> {
  const t = translatorFor(ctx)
  const {all} = await needsOf(db, ctx.state.caller.ability, year, clock.today())
  return [
    rowOf('title', {optional: false}),
    rowOf('need', {help: true, suggestions: all.slice(0, 40).map(({need}) => need)}),
    of('provider', 'radios', {options: optionsOf(it.providers, 'course.provider', t)}),
    rowOf('organiser', {help: true}),
    rowOf('letter', {help: true}),
    of('trainingKind', 'radios', {options: optionsOf(it.trainingKinds, 'trail.value.trainingKind', t)}),
    of('startsOn', 'date'),
    of('endsOn', 'date'),
    of('hours', 'number', {width: 'short'}),
    rowOf('venue'),
    rowOf('audience', {help: true}),
    of('places', 'number', {width: 'short'}),
    of('budget', 'money', {help: true}),
    rowOf('funds'),
  ]
}

async function editShown(course: it.Course, ctx: Ctx, deps: Deps): Promise<Shown> {
  const texts = Object.entries(course).map(([name, value]) => [name, String(value ?? '')])
  const values = {...Object.fromEntries(texts), ...typedPeriod(course), budget: formatBaht(course.budget)}
  return {fields: await courseFields(course, ctx, deps), values}
}

async function namingShown(course: it.Course, ctx: Ctx, {db}: Deps): Promise<Shown> {
  const {ability} = ctx.state.caller
  const options = (await candidatesFor(db, ability, course))
    .filter((official) => can(ability, 'name', it.participantSubject, official))
    .map((official) => ({value: official.id, label: fullName(official), help: official.unitName}))
  const optional = options.length > 0
  const names = of('names', 'textarea', {help: true, max: longestList, rows: 8, optional})
  return {fields: optional ? [of('planned', 'checkboxes', {options, optional}), names] : [names]}
}

async function resultsShown(course: it.Course, ctx: Ctx, {db}: Deps): Promise<Shown> {
  const people = await participantsFor(db, ctx.state.caller.ability, 'judge', course.id)
  const options = optionsOf(it.results, 'course.result', translatorFor(ctx))
  const own = people.flatMap((person): FieldDefinition[] => {
    const values = {name: fullName(person)}
    return [
      {name: act.resultField(person), kind: 'select', label: 'course.resultOf', values, options, blank: null},
      rowOf(act.certificateField(person), {label: 'course.certificateOf', values, width: 'medium'}),
    ]
  })
  // at first most have passed, and only the others need a choice
  const isFirst = course.state === 'planned'
  const typed = people.flatMap((person) => [
    [act.resultField(person), isFirst ? 'passed' : person.result],
    [act.certificateField(person), person.certificate],
  ])
  return {
    fields: [of('cost', 'money'), ...own, ...(isFirst ? [] : [reason({optional: true, help: true})])],
    values: {...Object.fromEntries(typed), cost: course.cost === null ? '' : formatBaht(course.cost)},
  }
}

type Form = {
  shown(course: it.Course, ctx: Ctx, deps: Deps): Promise<Shown>
  act(tx: Tx, id: string, body: Body): Promise<void>
}

const forms: Record<string, Form> = {
  edit: {shown: editShown, act: act.correctCourse},
  cancellation: {shown: async () => ({fields: [reason()]}), act: act.cancelCourse},
  participants: {shown: namingShown, act: namePeople},
  results: {shown: resultsShown, act: act.recordResults},
}

const change = changing(openCourse, it.coursePath, 'course.said.')

export function courseFormRoutes(router: Routes, deps: Deps): void {
  formRoute(router, {
    path: it.coursePath('new'),
    async show(ctx, formState) {
      const year = await requestedYear(ctx, deps, 'edit')
      const t = translatorFor(ctx)
      const place = {
        title: t('course.add'),
        above: yearCrumbs(year.fiscalYear, t),
        lead: t('course.lead.edit'),
        verb: t('course.add'),
        action: yearPath(year.fiscalYear, '/courses/new'),
        back: yearPath(year.fiscalYear),
      }
      const values = {need: queryOf(ctx).need, provider: 'own', trainingKind: 'course'}
      show(
        ctx,
        deps,
        'form',
        formPage(place, await courseFields(year, ctx, deps), formState, t, values),
        formState.status,
      )
    },
    async submit(ctx) {
      const {unitId} = await requestedYear(ctx, deps, 'edit')
      const plan = async (tx: Tx) => it.coursePath(await act.planCourse(tx, unitId, ctx.state.body))
      return {location: await transact(deps, callerOf(ctx), plan), flash: {key: 'course.said.edit'}, created: true}
    },
  })
  for (const [name, form] of Object.entries(forms))
    formRoute(router, {
      path: `${it.coursePath(':id')}/${name}`,
      async show(ctx, formState) {
        const course = await openCourse(ctx, deps)
        const t = translatorFor(ctx)
        const {ability} = ctx.state.caller
        const names = name === 'participants'
        if (!(names ? canSome(ability, 'name', it.participantSubject) : can(ability, 'edit', it.courseSubject, course)))
          throw forbidden()
        const {fields, values} = await form.shown(course, ctx, deps)
        const title = t(`course.way.${name}`)
        const back = it.coursePath(course.id)
        const above = [...yearCrumbs(course.fiscalYear, t), {label: course.title, href: back}]
        const place = {title, above, lead: t(`course.lead.${name}`), verb: title, action: `${back}/${name}`, back}
        const seen = names ? {} : {version: course.version}
        show(ctx, deps, 'form', formPage({...place, ...seen}, fields, formState, t, values), formState.status)
      },
      submit: (ctx) => change(ctx, deps, name, (tx, id) => form.act(tx, id, ctx.state.body)),
    })
  actionRoute(router, `${it.coursePath(':id')}/participants/:participant/removal`, (ctx) =>
    change(ctx, deps, 'withdrawn', (tx, id) => withdrawName(tx, id, String(ctx.params.participant))),
  )
}
