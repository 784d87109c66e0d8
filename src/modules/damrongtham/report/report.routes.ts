import {type Ability, canSome, type Deps, listPermissionRowFilters, type Translate, translator} from '#core'
import {forbidden, notFound} from '#lib'
import {writeWorkbook} from '#lib/sheets'
import {findRootUnitId} from '#modules/compliance'
import {
  buildDraftLinksNotice,
  listDuplicateRegistryNumberQuestions,
  showDocument,
  showIssuedDocument,
  signedDocumentPart,
  signedOriginalFields,
} from '#services/documents'
import {translateTable} from '#services/lists'
import {readSetting, type UnrecordedPeriod} from '#services/settings'
import {addMonths} from '#thai'
import {
  type Ctx,
  callout,
  field,
  formGroup,
  parseQueryParams,
  type Routes,
  sendWorkbook,
  show,
  translatorFor,
} from '#web'
import {buildFieldError, optionalText} from '#web/fields'
import {buildTitleAndButtonLabels} from '../desk/matter-form.ts'
import {centreTabs} from '../desk/tabs.ts'
import {loadCentreLetterSigning} from '../letters/signing.ts'
import {matterSubject} from '../matter/matter.ts'
import {loadCentreOptionLists} from '../option-lists.ts'
import {agencyStatisticsPage, loadAgencyMatterStatistics} from './agencies.page.ts'
import {findOpeningBalanceMismatch} from './opening-balance.ts'
import {buildCentreReportSheet, centreReportPage, centreReportTitle, formatReportPeriod} from './report.page.ts'
import {
  buildCentreReportDocument,
  centreReportDraftId,
  centreReportTemplates,
  countProvinceMatters,
  type ReportDocumentKind,
  reportDocumentKinds,
} from './report.paper.ts'
import {countMatters, countMattersByPlace, findPeriodWithoutCentreRecords} from './report.store.ts'
import {
  agencyStatisticsPath,
  buildDistrictCounts,
  buildMatterCounts,
  type CentreReportPeriod,
  centreReportPath,
  centreReportsPath,
  listMonthsOfPeriod,
  type MatterCounts,
  parseReportPeriod,
  requireReportPeriod,
  yearReportPeriod,
} from './report.ts'
import {findFirstUnreportedMonth, findPaperCentreReport, findSentCentreReport} from './reporting.store.ts'
import {recordPaperReport, sendCentreReport} from './sent-report.actions.ts'
import {
  diffReportTotals,
  type ExternallySentCentreReport,
  hashMatterCounts,
  hasReportPeriodEnded,
  type OpeningBalanceMismatch,
  parseOpeningBalanceMismatch,
  parseSentReportMatterCounts,
  type SentReport,
  sentReportSubject,
} from './sent-report.ts'

function requireReportProvince(ability: Ability, action: 'read' | 'edit'): string {
  const unitId = listPermissionRowFilters(ability, action, sentReportSubject)?.flatMap(({values}) => values)[0]
  if (!unitId) throw canSome(ability, 'read', sentReportSubject) ? forbidden() : notFound()
  return unitId
}

/**
 * Resolves `?month=owed` to the first month whose report has not been sent. If no sent report is on record, it resolves
 * to the previous month.
 */
async function owedPeriod({db, clock}: Deps, ability: Ability): Promise<CentreReportPeriod> {
  const today = clock.today()
  const day =
    (await findFirstUnreportedMonth(db, requireReportProvince(ability, 'read'), today)) ?? addMonths(today, -1)
  return parseReportPeriod({month: day.slice(0, 7)}, today)
}

/**
 * Builds a notice with links to edit and print the drafts of the centre's report. There are two drafts: the memorandum
 * and the letter.
 */
function draftsCallout(period: CentreReportPeriod, t: Translate) {
  function calloutOf(kind: ReportDocumentKind, label: string) {
    const print = `${centreReportPath(period, `/${kind}`)}&view=today`
    const links = buildDraftLinksNotice(t, centreReportTemplates[kind].name, centreReportDraftId(period), print)
    return {...links, items: links.items.map(({text, href}) => ({text: `${text} · ${label}`, href}))}
  }
  const memo = calloutOf('memo', t('centreReport.sending.memo'))
  return {...memo, items: [...memo.items, ...calloutOf('letter', t('centreReport.sending.letter')).items]}
}

function sendingRoutes(router: Routes, deps: Deps): void {
  const form = formGroup<{period: CentreReportPeriod}>(router, deps, {
    messages: 'centreReport',
    above: ({period}, t) => [{label: t('centreReport.many'), href: centreReportPath(period)}],
  })
  form('sending', {
    path: `${centreReportsPath}/sending`,
    async load(ctx) {
      const {ability} = ctx.state.caller
      const unitId = requireReportProvince(ability, 'edit')
      const period = requireReportPeriod(parseQueryParams(ctx), deps.clock.today())
      const earlier = await findSentCentreReport(deps.db, ability, period)
      const counts = await countProvinceMatters(deps.db, unitId, period, deps.clock.today())
      const difference = await findOpeningBalanceMismatch(deps.db, unitId, {period, counts}, earlier)
      return {unitId, period, earlier, counts, difference}
    },
    fields: {
      seen: field.hidden(optionalText(64)),
      reason: field.text(500, {help: 'centreReport.sending.reasonHelp', optional: true}),
      openingDifference: field.textarea(2000, {rows: 3, optional: true}),
      memoNumber: field.text(100, {optional: true}),
      letterNumber: field.text(100, {optional: true}),
      sentOn: field.actDay({optional: true}),
      ...signedOriginalFields,
    },
    part: signedDocumentPart<{period: CentreReportPeriod; unitId: string}>(deps, centreReportTemplates.letter, {
      day: 'sentOn',
      subjectId: ({period}) => centreReportDraftId(period),
      signing: ({unitId}) => loadCentreLetterSigning(deps, deps.db, {unitId, day: deps.clock.today()}),
    }),
    // The form has two numbers, and an empty date means today.
    questions: async (_, {memoNumber, letterNumber, sentOn}) => [
      ...(await listDuplicateRegistryNumberQuestions(deps.db, memoNumber, sentOn ?? deps.clock.today())),
      ...(await listDuplicateRegistryNumberQuestions(deps.db, letterNumber, sentOn ?? deps.clock.today())),
    ],
    widgets: ({earlier, difference}) => ({
      reason: earlier ? {optional: false} : null,
      openingDifference: difference && {help: 'centreReport.opening.help', values: difference},
    }),
    suggest: ({difference}) => ({openingDifference: difference?.explanation}),
    version: ({earlier}) => earlier?.version ?? 0,
    page({period, earlier, counts}, t, ctx) {
      const numbers = t('centreReport.lead', {period: formatReportPeriod(period, ctx.state.lang, t), ...counts.total})
      return {
        ...buildTitleAndButtonLabels(earlier ? 'centreReport.sending.again' : 'centreReport.sending.first', t),
        lead: `${numbers} · ${t('centreReport.sending.lead')}`,
        action: centreReportPath(period, '/sending'),
        callout: draftsCallout(period, t),
        hidden: [{name: 'seen', value: hashMatterCounts(counts)}],
      }
    },
    async model({period}, shown, ctx) {
      const refused = callout('attention', translatorFor(ctx)('centreReport.problem.notEnded'))
      return {...(await shown.page()), ...(!hasReportPeriodEnded(period, deps.clock.today()) && {refused})}
    },
    run: (tx, {unitId, period}, input, {version}) => sendCentreReport(tx, deps, unitId, period, {...input, version}),
    flash: 'centreReport.sending.done',
  })
  form('paper', {
    path: `${centreReportsPath}/from-paper`,
    async load(ctx) {
      const {ability} = ctx.state.caller
      const unitId = requireReportProvince(ability, 'edit')
      const {month} = parseQueryParams(ctx)
      const period = month ? requireReportPeriod({month}, deps.clock.today()) : await owedPeriod(deps, ability)
      return {unitId, period, earlier: await findPaperCentreReport(deps.db, ability, period)}
    },
    fields: {
      sentOn: field.actDay(),
      letterNumber: field.text(100),
      closingBalance: field.integer(0, 999_999, {optional: true}),
      remove: field.asRemovableField(field.checkbox()),
    },
    adapt: ({earlier}) => (earlier ? {} : {remove: null}),
    uncheckedIf: 'remove',
    values: ({earlier}) => earlier,
    version: ({earlier}) => earlier?.version ?? 0,
    lead: ({period}, t, ctx) => ({period: formatReportPeriod(period, ctx.state.lang, t)}),
    page: ({period}) => ({action: centreReportPath(period, '/from-paper')}),
    check: ({sentOn}, {period}) =>
      sentOn && (sentOn < period.until || sentOn > deps.clock.today())
        ? [buildFieldError('sentOn', 'centreReport.problem.sentOn', {day: period.until})]
        : [],
    run: (tx, {unitId, period}, input, {version}) => recordPaperReport(tx, unitId, period, {...input, version}),
  })
}

/** Compares a sent report with the province's current figures for the same period. */
function compareWithCurrent(report: SentReport, now: MatterCounts) {
  const {sentOn, memoNumber, letterNumber, reason} = report
  const counts = parseSentReportMatterCounts(report)
  const differs = hashMatterCounts(counts) !== hashMatterCounts(now)
  return {sentOn, memoNumber, letterNumber, reason, differs, differences: diffReportTotals(counts, now)}
}

type ReportComparison = ReturnType<typeof compareWithCurrent>

function differenceLines({differs, differences}: ReportComparison, t: Translate): string[] {
  if (differs && differences.length === 0) return [t('centreReport.sent.rowsDiffer')]
  return differences.map(({column, sent, now}) =>
    t('centreReport.sent.difference', {column: t(`centreReport.column.${column}`), sent, now}),
  )
}

type SendingStatus = {
  sent: ReportComparison | null
  onPaper: ExternallySentCentreReport | undefined
  isEnded: boolean
  unrecorded: UnrecordedPeriod | null
  isToday: boolean
  openingDifference: OpeningBalanceMismatch | null
}

/**
 * Builds the notice that says whether the period's report was sent and what has changed since. Returns null until the
 * period has ended.
 */
function sendingNotice({sent, onPaper, isEnded, isToday}: SendingStatus, t: Translate) {
  if (!sent && onPaper) {
    const title = t('centreReport.sent.onPaper', {day: onPaper.sentOn, letterNumber: onPaper.letterNumber})
    return callout('good', title, t('centreReport.sent.today'))
  }
  if (!sent) return isEnded ? callout('info', null, t('centreReport.sent.unrecorded')) : null
  const {sentOn: day, memoNumber, letterNumber, differs} = sent
  return {
    tone: differs ? 'attention' : 'good',
    title: t('centreReport.sent.title', {day, memoNumber, letterNumber}),
    text: t(`centreReport.sent.${isToday ? 'today' : differs ? 'differs' : 'same'}`),
    items: differenceLines(sent, t).map((text) => ({text, href: null})),
  }
}

/** Returns the notice about the report's sending status as plain lines, for printed documents and the workbook. */
function sendingLines(state: SendingStatus, t: Translate): string[] {
  const notice = sendingNotice(state, t)
  return notice ? [...(notice.title ? [notice.title] : []), notice.text, ...notice.items.map(({text}) => text)] : []
}

/** Lists the links for sending, correcting or recording the period's report, depending on its status. */
function sendingLinks(
  period: CentreReportPeriod,
  {sent, onPaper, unrecorded, openingDifference, isEnded, isToday}: SendingStatus,
  t: Translate,
) {
  const link = (name: string, href: string) => ({label: t(`centreReport.sending.${name}`), href})
  const form = centreReportPath(period, '/sending')
  const paper =
    onPaper || (period.month && !sent)
      ? [link(onPaper ? 'mendPaper' : 'paper', centreReportPath(period, '/from-paper'))]
      : []
  if (unrecorded?.isWhole) return isEnded ? paper : []
  if (!sent) return isEnded ? [link('first', form), ...paper] : []
  if (!sent.differs) return openingDifference ? [link('again', form), ...paper] : paper
  const page = centreReportPath(period)
  return [isToday ? link('asSent', page) : link('today', `${page}&view=today`), link('again', form), ...paper]
}

export function centreReportRoutes(router: Routes, deps: Deps): void {
  router.get(centreReportsPath, (ctx) => showReport(ctx, deps))
  for (const kind of reportDocumentKinds)
    router.get(`${centreReportsPath}/${kind}`, (ctx) => showPrint(ctx, deps, kind))
  router.get(`${centreReportsPath}/export.xlsx`, (ctx) => sendTable(ctx, deps))
  sendingRoutes(router, deps)
  router.get(agencyStatisticsPath, async (ctx) =>
    show(ctx, deps, 'damrongtham/report/agencies', await loadAgencies(ctx, deps)),
  )
}

/**
 * Loads the report for the period in the URL. A period whose report was sent shows the figures as sent. Only the centre
 * may request the current figures instead (`?view=today`), to prepare a correction.
 * @throws Refusal not-found
 */
async function readReport(ctx: Ctx, deps: Deps, t = translatorFor(ctx)) {
  const {db, clock} = deps
  const {ability} = ctx.state.caller
  const today = clock.today()
  if (!canSome(ability, 'know', matterSubject)) throw notFound()
  const period =
    parseQueryParams(ctx).month === 'owed'
      ? await owedPeriod(deps, ability)
      : requireReportPeriod(parseQueryParams(ctx), today)
  const isEnded = hasReportPeriodEnded(period, today)
  const unrecorded = await findPeriodWithoutCentreRecords(db, period, today, t)
  const sends = canSome(ability, 'edit', sentReportSubject)
  const [lists, report] = await Promise.all([
    loadCentreOptionLists(db, today),
    isEnded ? findSentCentreReport(db, ability, period) : null,
  ])
  const isToday = !report || (sends && parseQueryParams(ctx).view === 'today')
  const counts = isToday
    ? buildMatterCounts(await countMatters(db, ability, period), lists.topics)
    : parseSentReportMatterCounts(report)
  const sent = report ? compareWithCurrent(report, await countProvinceMatters(db, report.unitId, period, today)) : null
  const onPaper = isEnded ? await findPaperCentreReport(db, ability, period) : undefined
  const openingDifference = isToday
    ? await findOpeningBalanceMismatch(db, (await findRootUnitId(db)) ?? '', {period, counts}, report)
    : parseOpeningBalanceMismatch(report)
  return {period, today, lists, counts, openingDifference, report, sent, onPaper, isEnded, isToday, sends, unrecorded}
}

async function showReport(ctx: Ctx, deps: Deps): Promise<void> {
  const read = await readReport(ctx, deps)
  const minCount = await readSetting(deps.db, 'centre.smallestShown', read.today)
  const [groups = [], ...months] = await Promise.all(
    [read.period, ...listMonthsOfPeriod(read.period, read.today)].map((period) =>
      countMattersByPlace(deps.db, ctx.state.caller.ability, period),
    ),
  )
  const origins = buildDistrictCounts(groups, read.lists.places, minCount, months)
  const {caller, lang} = ctx.state
  const t = translatorFor(ctx)
  const tabs = centreTabs(caller.ability, centreReportsPath, t)
  show(ctx, deps, 'damrongtham/report/show', {
    ...centreReportPage({...read, origins, least: minCount}, lang, t),
    tabs,
    sent: read.sent,
    notice: sendingNotice(read, t),
    sending: read.sends ? sendingLinks(read.period, read, t) : [],
  })
}

async function showPrint(ctx: Ctx, deps: Deps, kind: ReportDocumentKind): Promise<void> {
  const read = await readReport(ctx, deps, translator('th'))
  const since = sendingLines({...read, isToday: false}, translatorFor(ctx)).map((text) => ({text, href: null}))
  // `since` holds notes about the sending of the report's latest edition. Omit them if the URL asks for a specific
  // edition.
  if (read.report && !read.isToday)
    return showIssuedDocument(
      ctx,
      deps,
      centreReportTemplates[kind],
      read.report.id,
      parseQueryParams(ctx).edition ? {} : {since},
    )
  const drawn = await buildCentreReportDocument(deps, deps.db, kind, read)
  if (kind === 'print') return showDocument(ctx, deps, centreReportTemplates.print.view, drawn.model, since)
  // A draft prints the same counts that this user sees on the page.
  await showIssuedDocument(
    ctx,
    deps,
    {...centreReportTemplates[kind], draw: async () => drawn},
    centreReportDraftId(read.period),
    {since},
  )
}

async function sendTable(ctx: Ctx, deps: Deps): Promise<void> {
  const read = await readReport(ctx, deps)
  const t = translatorFor(ctx)
  const {lang} = ctx.state
  const table = buildCentreReportSheet(read, sendingLines(read, t), lang, t)
  const bytes = await writeWorkbook({
    sheet: t('centreReport.centre'),
    ...table,
    ...translateTable(table, ctx.state.lang),
  })
  sendWorkbook(ctx, centreReportTitle(read.period, lang, t), bytes)
}

async function loadAgencies(ctx: Ctx, deps: Deps) {
  const {ability} = ctx.state.caller
  const today = deps.clock.today()
  const t = translatorFor(ctx)
  if (!canSome(ability, 'count', matterSubject)) throw notFound()
  const {year} = requireReportPeriod(parseQueryParams(ctx), today)
  const agencies = await loadAgencyMatterStatistics(deps.db, ability, yearReportPeriod(year, today), t)
  return agencyStatisticsPage(agencies, year, today, t)
}
