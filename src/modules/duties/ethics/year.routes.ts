import type {Deps, Translate} from '#core'
import {notFound, orNotFound} from '#lib'
import {type Day, fiscalYearOf} from '#thai'
import {type Ctx, correctionReason, field, parseQueryParams, type Routes} from '#web'
import {thaiDate} from '#web/fields'
import {createDutyFormGroup, validateDatesNotInFuture} from '../forms.ts'
import {resolveMonthDayInFiscalYear} from '../list/list.ts'
import {type DutyYearContext, requireDutyYear} from '../year/load.ts'
import {ethicsDocumentRoutes} from './document.routes.ts'
import {readEthicsDocumentState} from './document-state.ts'
import {
  addEthicsActivity,
  changeEthicsActivity,
  ethicsActivityFields,
  ethicsResponsiblePersonFields,
  recordEthicsReportSent,
  setEthicsResponsiblePerson,
  withdrawEthicsReportSending,
} from './ethics.actions.ts'
import {findEthicsYear, listEthicsActivities, readPlannedActivities} from './ethics.store.ts'
import {ethicsDocumentKinds, ethicsYearPath} from './ethics.ts'
import {
  changePlannedActivity,
  planEthicsActivity,
  plannedEthicsActivityFields,
  recordActivityNotHeld,
} from './plan.actions.ts'

export function ethicsYearRoutes(router: Routes, deps: Deps): void {
  const form = createDutyFormGroup(router, deps, 'duty')
  const load = (ctx: Ctx) => requireDutyYear(ctx, deps, 'edit', 'ethics')
  const ofYear = (name: string, path = name) => ({
    path: `${ethicsYearPath(':id')}/${path}`,
    load,
    page: (_: unknown, t: Translate) => ({
      title: t(`ethics.way.${name}`),
      lead: t(`ethics.lead.${name}`),
      verb: t('dutyItem.save'),
    }),
  })
  /** Builds a field for a date that satisfies `fits` and is not in the future. */
  const pastDay = (fits: (day: Day) => boolean, error: string) =>
    field.withSchema(
      field.actDay(),
      thaiDate()
        .refine(fits, {error, abort: true})
        .refine((day) => day <= deps.clock.today(), 'ethics.dayAhead'),
    )
  const heldInYear = ({duty}: DutyYearContext) => ({
    heldOn: pastDay((day) => fiscalYearOf(day) === duty.fiscalYear, 'ethics.otherYear'),
  })
  const plannedInYear = ({duty}: DutyYearContext) => ({
    plannedOn: field.withSchema(
      plannedEthicsActivityFields.plannedOn,
      thaiDate().refine((day) => fiscalYearOf(day) === duty.fiscalYear, 'ethics.otherYear'),
    ),
  })
  const findPlanned = async ({duty}: DutyYearContext, plannedId: unknown) =>
    (await readPlannedActivities(deps.db, duty.id)).find(({id}) => id === plannedId)
  async function loadPlanned(ctx: Ctx) {
    const opened = await load(ctx)
    return {...opened, row: orNotFound(await findPlanned(opened, ctx.params.planned))}
  }
  async function offerPlanned({duty}: DutyYearContext) {
    const options = (await readPlannedActivities(deps.db, duty.id)).map(({id, title}) => ({value: id, label: title}))
    return {plannedId: options.length > 0 ? {options} : null}
  }
  const remove = field.checkbox({label: 'ethics.remove', optional: true})

  form('planned', {
    ...ofYear('planned'),
    fields: plannedEthicsActivityFields,
    adapt: plannedInYear,
    run: (tx, {duty}, input) => planEthicsActivity(tx, duty.id, input),
  })
  form('replanning', {
    ...ofYear('replanning', 'planned/:planned'),
    load: loadPlanned,
    fields: {...plannedEthicsActivityFields, remove},
    adapt: plannedInYear,
    uncheckedIf: 'remove',
    values: ({row}) => row,
    version: ({row}) => row.version,
    run: (tx, {row}, {remove, ...input}, {version}) =>
      changePlannedActivity(tx, {...row, version}, remove ? null : input),
  })
  form('outcome', {
    ...ofYear('outcome', 'planned/:planned/outcome'),
    load: loadPlanned,
    fields: {notHeldReason: field.textarea(2000, {optional: true, help: 'ethics.forAllHelp'})},
    values: ({row}) => row,
    version: ({row}) => row.version,
    run: (tx, {row}, {notHeldReason}, {version}) => recordActivityNotHeld(tx, {...row, version}, notHeldReason),
  })
  form('responsible', {
    ...ofYear('responsible'),
    async load(ctx) {
      const opened = await load(ctx)
      return {...opened, row: await findEthicsYear(deps.db, opened.duty.id)}
    },
    fields: ethicsResponsiblePersonFields,
    check: ({namedOn}) => validateDatesNotInFuture({namedOn}, deps),
    values: ({row}) => row ?? {},
    version: ({row}) => row?.version ?? 0,
    run: (tx, {duty}, input, {version}) => setEthicsResponsiblePerson(tx, duty.id, version, input),
  })
  form('activity', {
    ...ofYear('activity'),
    fields: ethicsActivityFields,
    adapt: heldInYear,
    widgets: offerPlanned,
    async values(year, ctx) {
      const planned = await findPlanned(year, parseQueryParams(ctx).planned)
      return {citizens: 0, plannedId: planned?.id, kind: planned?.kind, title: planned?.title}
    },
    run: (tx, {duty}, input) => addEthicsActivity(tx, duty.id, input),
  })
  form('correction', {
    ...ofYear('correction', 'activities/:activity'),
    async load(ctx) {
      const opened = await load(ctx)
      const row = (await listEthicsActivities(deps.db, opened.duty.id)).find(({id}) => id === ctx.params.activity)
      if (!row) throw notFound()
      return {...opened, row}
    },
    fields: {...ethicsActivityFields, remove},
    widgets: offerPlanned,
    adapt: heldInYear,
    uncheckedIf: 'remove',
    values: ({row}) => row,
    version: ({row}) => row.version,
    run: (tx, {duty, row}, {remove, ...input}, {version}) =>
      changeEthicsActivity(tx, duty.id, row.id, version, remove ? null : input),
  })
  form('mistake', {
    ...ofYear('mistake', 'sending/withdrawal'),
    fields: {reason: correctionReason},
    run: (tx, {duty}, {reason}) => withdrawEthicsReportSending(tx, duty.id, reason),
  })
  form('sending', {
    ...ofYear('sending'),
    async page(year, t) {
      const isApproved = (await readEthicsDocumentState(deps.db, year.duty.id, 'report')).signed
      const items = ['proposal', 'from-paper'].map((name) => ({
        text: t(`ethics.way.report-${name}`),
        href: `${ethicsYearPath(year.duty.id)}/report/${name}`,
      }))
      return {
        ...ofYear('sending').page(year, t),
        callout: isApproved
          ? null
          : {tone: 'attention', title: t('ethics.state.draft'), text: t('ethics.unapproved'), items},
      }
    },
    fields: {sentOn: field.actDay(), letter: field.text(120)},
    adapt: ({duty}) => ({
      sentOn: pastDay((day) => day >= resolveMonthDayInFiscalYear(duty.fiscalYear, '09-01'), 'ethics.tooEarly'),
    }),
    values: () => ({sentOn: deps.clock.today()}),
    run: (tx, {duty}, input) => recordEthicsReportSent(tx, deps, duty.id, input),
  })
  for (const kind of ethicsDocumentKinds) ethicsDocumentRoutes(router, deps, kind)
}
