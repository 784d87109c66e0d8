import {z} from 'zod'
import {type Deps, type Tx, transact} from '#core'
import {notFound} from '#lib'
import {showIssued} from '#services/documents'
import {type Day, fiscalYearOf, formatDay} from '#thai'
import {
  type Ctx,
  callerOf,
  type FieldDefinition,
  type FormValues,
  fieldsIn,
  formPage,
  formRoute,
  type Routes,
  show,
} from '#web'
import {choice, flag, optionalText, readForm, requiredText, thaiDate, wholeNumber} from '#web/fields'
import {type DutyTable, dutyPath} from '../duty.ts'
import {dueIn} from '../list/list.ts'
import {openedYear} from '../year/opened.ts'
import {addActivity, changeActivity, nameResponsible, sendReport} from './ethics.actions.ts'
import {activitiesOf, ethicsYearOf} from './ethics.store.ts'
import {activityKinds, ethicsYearPath} from './ethics.ts'
import {reportPaper} from './report.ts'

type Opened = Awaited<ReturnType<typeof openedYear>>
type Form = {fields: FieldDefinition[]; values?: FormValues; version?: number}

const version = z.coerce.number().int().catch(0)
const field = fieldsIn('duty')

const activityFields = ({t}: Opened) => [
  field('kind', 'radios', {
    label: 'duty.field.activityKind',
    options: activityKinds.map((value) => ({value, label: t(`duty.activityKind.${value}`)})),
  }),
  field('title', 'text', {label: 'duty.field.activity', max: 240}),
  field('heldOn', 'date'),
  field('staff', 'number', {label: 'duty.field.attended'}),
  field('citizens', 'number'),
  field('words', 'textarea', {optional: true, max: 2000, help: 'ethics.forAllHelp'}),
]

const activityIn = ({fiscalYear}: DutyTable, today: Day) =>
  z.object({
    kind: choice(activityKinds),
    title: requiredText(240),
    heldOn: thaiDate()
      .refine((day) => fiscalYearOf(day) === fiscalYear, {error: 'ethics.otherYear', abort: true})
      .refine((day) => day <= today, 'ethics.dayAhead'),
    staff: wholeNumber(0, 100_000),
    citizens: wholeNumber(0, 1_000_000),
    words: optionalText(2000),
  })

export function ethicsYearRoutes(router: Routes, deps: Deps): void {
  const route = (
    [path, name = path]: [path: string, name?: string],
    form: (opened: Opened, ctx: Ctx) => Promise<Form>,
    act: (tx: Tx, duty: DutyTable, ctx: Ctx) => Promise<unknown>,
  ) =>
    formRoute(router, {
      path: `${ethicsYearPath(':id')}/${path}`,
      async show(ctx, formState) {
        const opened = await openedYear(ctx, deps, 'edit', 'ethics')
        const {t, above, duty} = opened
        const {fields, values, ...seen} = await form(opened, ctx)
        const payload = {title: t(`ethics.way.${name}`), lead: t(`ethics.lead.${name}`), verb: t('dutyItem.save')}
        const place = {...payload, ...seen, above, action: ctx.path, back: dutyPath(duty.id)}
        show(ctx, deps, 'form', formPage(place, fields, formState, t, values), formState.status)
      },
      async submit(ctx) {
        const {duty} = await openedYear(ctx, deps, 'edit', 'ethics')
        const location = dutyPath(duty.id)
        await transact(deps, callerOf(ctx), (tx) => act(tx, duty, ctx).then(() => location))
        return {location, flash: {key: 'dutyItem.said'}}
      },
    })

  route(
    ['responsible'],
    async ({duty}) => {
      const {responsible, namedBy, remarks, version = 0} = (await ethicsYearOf(deps.db, duty.id)) ?? {}
      const fields = [
        field('responsible', 'text', {max: 240}),
        field('namedBy', 'text', {optional: true, max: 240}),
        field('remarks', 'textarea', {optional: true, max: 4000, help: 'ethics.forAllHelp'}),
      ]
      return {fields, values: {responsible, namedBy, remarks}, version}
    },
    (tx, {id}, {state}) => {
      const input = z.object({responsible: requiredText(240), namedBy: optionalText(240), remarks: optionalText(4000)})
      return nameResponsible(tx, id, version.parse(state.body.version), readForm(input, state.body))
    },
  )
  route(
    ['activity'],
    async (opened) => ({fields: activityFields(opened), values: {citizens: '0'}}),
    (tx, duty, {state}) => addActivity(tx, duty.id, readForm(activityIn(duty, tx.today), state.body)),
  )
  route(
    ['activities/:activity', 'correction'],
    async (opened, {params}) => {
      const row = (await activitiesOf(deps.db, opened.duty.id)).find(({id}) => id === params.activity)
      if (!row) throw notFound()
      const {kind, title, words: text, staff, citizens} = row
      return {
        fields: [...activityFields(opened), field('remove', 'checkbox', {label: 'ethics.remove', optional: true})],
        values: {
          kind,
          title,
          words: text,
          staff: `${staff}`,
          citizens: `${citizens}`,
          heldOn: formatDay(row.heldOn, 'th', 'numeric'),
        },
        version: row.version,
      }
    },
    (tx, duty, {state: {body}, params}) => {
      const input = readForm(z.object({remove: flag()}), body).remove
        ? null
        : readForm(activityIn(duty, tx.today), body)
      return changeActivity(tx, duty.id, String(params.activity), version.parse(body.version), input)
    },
  )
  route(
    ['sending'],
    async () => ({
      fields: [field('sentOn', 'date'), field('letter', 'text', {max: 120})],
      values: {sentOn: formatDay(deps.clock.today(), 'th', 'numeric')},
    }),
    (tx, {id, fiscalYear}, {state}) => {
      const sentOn = thaiDate()
        .refine((day) => day >= dueIn(fiscalYear, '09-01'), 'ethics.tooEarly')
        .refine((day) => day <= tx.today, 'ethics.dayAhead')
      return sendReport(tx, deps, id, readForm(z.object({sentOn, letter: requiredText(120)}), state.body))
    },
  )
  router.get(`${ethicsYearPath(':id')}/report`, async (ctx) => {
    const {duty} = await openedYear(ctx as Ctx, deps, 'read', 'ethics')
    await showIssued(ctx as Ctx, deps, reportPaper, duty.id)
  })
}
