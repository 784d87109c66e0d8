import type {Deps, Translate} from '#core'
import {notFound} from '#lib'
import {showIssued} from '#services/documents'
import {type Day, fiscalYearOf} from '#thai'
import {type Ctx, correctionReason, field, type Routes} from '#web'
import {thaiDate} from '#web/fields'
import {daysAhead, dutyForms} from '../forms.ts'
import {dueIn} from '../list/list.ts'
import {type OpenedYear, openedYear} from '../year/opened.ts'
import {
  activityFields,
  addActivity,
  changeActivity,
  nameResponsible,
  responsibleFields,
  sendReport,
  withdrawSending,
} from './ethics.actions.ts'
import {activitiesOf, ethicsYearOf} from './ethics.store.ts'
import {ethicsYearPath} from './ethics.ts'
import {reportTemplate} from './report.ts'

export function ethicsYearRoutes(router: Routes, deps: Deps): void {
  const form = dutyForms(router, deps, 'duty')
  const load = (ctx: Ctx) => openedYear(ctx, deps, 'edit', 'ethics')
  const ofYear = (name: string, path = name) => ({
    path: `${ethicsYearPath(':id')}/${path}`,
    load,
    page: (_: unknown, t: Translate) => ({
      title: t(`ethics.way.${name}`),
      lead: t(`ethics.lead.${name}`),
      verb: t('dutyItem.save'),
    }),
  })
  /** A day that fits the year and does not lie ahead. */
  const pastDay = (fits: (day: Day) => boolean, error: string) =>
    field.parsedBy(
      field.actDay(),
      thaiDate()
        .refine(fits, {error, abort: true})
        .refine((day) => day <= deps.clock.today(), 'ethics.dayAhead'),
    )
  const heldInYear = ({duty}: OpenedYear) => ({
    heldOn: pastDay((day) => fiscalYearOf(day) === duty.fiscalYear, 'ethics.otherYear'),
  })

  form('responsible', {
    ...ofYear('responsible'),
    async load(ctx) {
      const opened = await load(ctx)
      return {...opened, row: await ethicsYearOf(deps.db, opened.duty.id)}
    },
    fields: responsibleFields,
    check: ({namedOn}) => daysAhead({namedOn}, deps),
    values: ({row}) => row ?? {},
    version: ({row}) => row?.version ?? 0,
    run: (tx, {duty}, input, {version}) => nameResponsible(tx, duty.id, version, input),
  })
  form('activity', {
    ...ofYear('activity'),
    fields: activityFields,
    adapt: heldInYear,
    values: () => ({citizens: 0}),
    run: (tx, {duty}, input) => addActivity(tx, duty.id, input),
  })
  form('correction', {
    ...ofYear('correction', 'activities/:activity'),
    async load(ctx) {
      const opened = await load(ctx)
      const row = (await activitiesOf(deps.db, opened.duty.id)).find(({id}) => id === ctx.params.activity)
      if (!row) throw notFound()
      return {...opened, row}
    },
    fields: {...activityFields, remove: field.checkbox({label: 'ethics.remove', optional: true})},
    adapt: heldInYear,
    uncheckedIf: 'remove',
    values: ({row}) => row,
    version: ({row}) => row.version,
    run: (tx, {duty, row}, {remove, ...input}, {version}) =>
      changeActivity(tx, duty.id, row.id, version, remove ? null : input),
  })
  form('mistake', {
    ...ofYear('mistake', 'sending/withdrawal'),
    fields: {reason: correctionReason},
    run: (tx, {duty}, {reason}) => withdrawSending(tx, duty.id, reason),
  })
  form('sending', {
    ...ofYear('sending'),
    fields: {sentOn: field.actDay(), letter: field.text(120)},
    adapt: ({duty}) => ({sentOn: pastDay((day) => day >= dueIn(duty.fiscalYear, '09-01'), 'ethics.tooEarly')}),
    values: () => ({sentOn: deps.clock.today()}),
    run: (tx, {duty}, input) => sendReport(tx, deps, duty.id, input),
  })
  router.get(`${ethicsYearPath(':id')}/report`, async (ctx) => {
    const {duty} = await openedYear(ctx, deps, 'read', 'ethics')
    await showIssued(ctx, deps, reportTemplate, duty.id, {drafting: !(await ethicsYearOf(deps.db, duty.id))?.sentOn})
  })
}
