import {type Ability, branches, canSome, type Deps, type Translate, translator} from '#core'
import {forbidden, notFound} from '#lib'
import {writeWorkbook} from '#lib/sheets'
import {provinceUnit} from '#modules/compliance'
import {draftCallout, duplicateNumberQuestions, originalFields, showDocument, showIssued} from '#services/documents'
import {listRoutes} from '#services/lists'
import {readSetting, type Unrecorded} from '#services/settings'
import {addMonths} from '#thai'
import {type Ctx, callout, field, formGroup, queryOf, type Routes, sendWorkbook, show, translatorFor} from '#web'
import {optionalText, problemAt} from '#web/fields'
import {titled} from '../desk/matter-form.ts'
import {centreTabs} from '../desk/tabs.ts'
import {listsOn} from '../lists.ts'
import {matterSubject} from '../matter/matter.ts'
import {agenciesPage, readAgencies} from './agencies.page.ts'
import {findOpeningDifference} from './opening-balance.ts'
import {periodName, reportPage, sheetOf, titleOf} from './report.page.ts'
import {
  countProvince,
  draftIdOf,
  drawReport,
  type ReportDocumentKind,
  reportDocumentKinds,
  reportForms,
} from './report.paper.ts'
import {countMatters, countPlaces, unrecordedIn} from './report.store.ts'
import {
  agenciesPath,
  type MatterCounts,
  originsOf,
  type Period,
  periodOf,
  reportPath,
  reportsPath,
  tableOf,
  yearPeriod,
} from './report.ts'
import {owedMonth, paperReportOf, sentReportOf} from './reporting.store.ts'
import {recordPaperReport, sendReport} from './sent-report.actions.ts'
import {
  countsSent,
  differencesOf,
  fingerprint,
  hasEnded,
  type OpeningDifference,
  type PaperReport,
  parseOpeningDifference,
  type SentReport,
  sentReportSubject,
} from './sent-report.ts'

function provinceOf(ability: Ability, action: 'read' | 'edit'): string {
  const unitId = branches(ability, action, sentReportSubject)?.flatMap(({values}) => values)[0]
  if (!unitId) throw canSome(ability, 'read', sentReportSubject) ? forbidden() : notFound()
  return unitId
}

/**
 * Resolves `?month=owed` to the first month whose report has not been sent. If no sent report is on record, it resolves
 * to the previous month.
 */
async function owedPeriod({db, clock}: Deps, ability: Ability): Promise<Period> {
  const today = clock.today()
  const day = (await owedMonth(db, provinceOf(ability, 'read'), today)) ?? addMonths(today, -1)
  return periodOf({month: day.slice(0, 7)}, today)
}

/** Links to the wording and the printed draft of both the memorandum and the letter. */
function draftsCallout(period: Period, t: Translate) {
  function calloutOf(kind: ReportDocumentKind, label: string) {
    const print = `${reportPath(period, `/${kind}`)}&view=today`
    const links = draftCallout(t, reportForms[kind].name, draftIdOf(period), print)
    return {...links, items: links.items.map(({text, href}) => ({text: `${text} · ${label}`, href}))}
  }
  const memo = calloutOf('memo', t('centreReport.sending.memo'))
  return {...memo, items: [...memo.items, ...calloutOf('letter', t('centreReport.sending.letter')).items]}
}

function sendingRoutes(router: Routes, deps: Deps): void {
  const form = formGroup<{period: Period}>(router, deps, {
    messages: 'centreReport',
    above: ({period}, t) => [{label: t('centreReport.many'), href: reportPath(period)}],
  })
  form('sending', {
    path: `${reportsPath}/sending`,
    async load(ctx) {
      const {ability} = ctx.state.caller
      const unitId = provinceOf(ability, 'edit')
      const period = periodOf(queryOf(ctx), deps.clock.today())
      const earlier = await sentReportOf(deps.db, ability, period)
      const counts = await countProvince(deps.db, unitId, period, deps.clock.today())
      const difference = await findOpeningDifference(deps.db, unitId, {period, counts}, earlier)
      return {unitId, period, earlier, counts, difference}
    },
    fields: {
      seen: field.hidden(optionalText(64)),
      reason: field.text(500, {help: 'centreReport.sending.reasonHelp', optional: true}),
      openingDifference: field.textarea(2000, {rows: 3, optional: true}),
      memoNumber: field.text(100, {optional: true}),
      letterNumber: field.text(100, {optional: true}),
      sentOn: field.actDay({optional: true}),
      ...originalFields,
    },
    questions: async (_, {memoNumber, letterNumber, sentOn}) => [
      ...(await duplicateNumberQuestions(deps.db, memoNumber, sentOn ?? deps.clock.today())),
      ...(await duplicateNumberQuestions(deps.db, letterNumber, sentOn ?? deps.clock.today())),
    ],
    widgets: ({earlier, difference}) => ({
      reason: earlier ? {optional: false} : null,
      openingDifference: difference && {help: 'centreReport.opening.help', values: difference},
    }),
    suggest: ({difference}) => ({openingDifference: difference?.explanation}),
    version: ({earlier}) => earlier?.version ?? 0,
    page({period, earlier, counts}, t, ctx) {
      const numbers = t('centreReport.lead', {period: periodName(period, ctx.state.lang, t), ...counts.total})
      return {
        ...titled(earlier ? 'centreReport.sending.again' : 'centreReport.sending.first', t),
        lead: `${numbers} · ${t('centreReport.sending.lead')}`,
        action: reportPath(period, '/sending'),
        callout: draftsCallout(period, t),
        hidden: [{name: 'seen', value: fingerprint(counts)}],
      }
    },
    async model({period}, shown, ctx) {
      const refused = callout('attention', translatorFor(ctx)('centreReport.problem.notEnded'))
      return {...(await shown.page()), ...(!hasEnded(period, deps.clock.today()) && {refused})}
    },
    run: (tx, {unitId, period}, input, {version}) => sendReport(tx, deps, unitId, period, {...input, version}),
    flash: 'centreReport.sending.done',
  })
  form('paper', {
    path: `${reportsPath}/from-paper`,
    async load(ctx) {
      const {ability} = ctx.state.caller
      const unitId = provinceOf(ability, 'edit')
      const {month} = queryOf(ctx)
      const period = month ? periodOf({month}, deps.clock.today()) : await owedPeriod(deps, ability)
      return {unitId, period, earlier: await paperReportOf(deps.db, ability, period)}
    },
    fields: {
      sentOn: field.actDay(),
      letterNumber: field.text(100),
      closingBalance: field.integer(0, 999_999, {optional: true}),
      remove: field.omissible(field.checkbox()),
    },
    adapt: ({earlier}) => (earlier ? {} : {remove: null}),
    uncheckedIf: 'remove',
    values: ({earlier}) => earlier,
    version: ({earlier}) => earlier?.version ?? 0,
    lead: ({period}, t, ctx) => ({period: periodName(period, ctx.state.lang, t)}),
    page: ({period}) => ({action: reportPath(period, '/from-paper')}),
    check: ({sentOn}, {period}) =>
      sentOn && (sentOn < period.until || sentOn > deps.clock.today())
        ? [problemAt('sentOn', 'centreReport.problem.sentOn', {day: period.until})]
        : [],
    run: (tx, {unitId, period}, input, {version}) => recordPaperReport(tx, unitId, period, {...input, version}),
  })
}


/** Compares a sent report with the province's current figures for the same period. */
function compared(report: SentReport, now: MatterCounts) {
  const {sentOn, memoNumber, letterNumber, reason} = report
  const counts = countsSent(report)
  const differs = fingerprint(counts) !== fingerprint(now)
  return {sentOn, memoNumber, letterNumber, reason, differs, differences: differencesOf(counts, now)}
}

type Compared = ReturnType<typeof compared>

function differenceLines({differs, differences}: Compared, t: Translate): string[] {
  if (differs && differences.length === 0) return [t('centreReport.sent.rowsDiffer')]
  return differences.map(({column, sent, now}) =>
    t('centreReport.sent.difference', {column: t(`centreReport.column.${column}`), sent, now}),
  )
}

type State = {
  sent: Compared | null
  onPaper: PaperReport | undefined
  isEnded: boolean
  unrecorded: Unrecorded | null
  isToday: boolean
  openingDifference: OpeningDifference | null
}

/**
 * Builds the notice that says whether the period's report was sent and what has changed since. Returns null until the
 * period has ended.
 */
function sendingNotice({sent, onPaper, isEnded, isToday}: State, t: Translate) {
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
function sendingLines(state: State, t: Translate): string[] {
  const notice = sendingNotice(state, t)
  return notice ? [...(notice.title ? [notice.title] : []), notice.text, ...notice.items.map(({text}) => text)] : []
}

/** Lists the links for sending, correcting or recording the period's report, depending on its status. */
function sendingLinks(
  period: Period,
  {sent, onPaper, unrecorded, openingDifference, isEnded, isToday}: State,
  t: Translate,
) {
  const link = (name: string, href: string) => ({label: t(`centreReport.sending.${name}`), href})
  const form = reportPath(period, '/sending')
  const paper =
    onPaper || (period.month && !sent) ? [link(onPaper ? 'mendPaper' : 'paper', reportPath(period, '/from-paper'))] : []
  if (unrecorded?.isWhole) return isEnded ? paper : []
  if (!sent) return isEnded ? [link('first', form), ...paper] : []
  if (!sent.differs) return openingDifference ? [link('again', form), ...paper] : paper
  const page = reportPath(period)
  return [isToday ? link('asSent', page) : link('today', `${page}&view=today`), link('again', form), ...paper]
}

export function reportRoutes(router: Routes, deps: Deps): void {
  router.get(reportsPath, (ctx) => showReport(ctx, deps))
  for (const kind of reportDocumentKinds) router.get(`${reportsPath}/${kind}`, (ctx) => showPrint(ctx, deps, kind))
  router.get(`${reportsPath}/export.xlsx`, (ctx) => sendTable(ctx, deps))
  sendingRoutes(router, deps)
  listRoutes(router, deps, {
    path: agenciesPath,
    view: 'damrongtham/report/agencies',
    page: (ctx) => loadAgencies(ctx, deps),
  })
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
  const period = queryOf(ctx).month === 'owed' ? await owedPeriod(deps, ability) : periodOf(queryOf(ctx), today)
  const isEnded = hasEnded(period, today)
  const unrecorded = await unrecordedIn(db, period, today, t)
  const sends = canSome(ability, 'edit', sentReportSubject)
  const [lists, report] = await Promise.all([listsOn(db, today), isEnded ? sentReportOf(db, ability, period) : null])
  const isToday = !report || (sends && queryOf(ctx).view === 'today')
  const counts = isToday ? tableOf(await countMatters(db, ability, period), lists.topics) : countsSent(report)
  const sent = report ? compared(report, await countProvince(db, report.unitId, period, today)) : null
  const onPaper = isEnded ? await paperReportOf(db, ability, period) : undefined
  const openingDifference = isToday
    ? await findOpeningDifference(db, (await provinceUnit(db)) ?? '', {period, counts}, report)
    : parseOpeningDifference(report)
  return {period, today, lists, counts, openingDifference, report, sent, onPaper, isEnded, isToday, sends, unrecorded}
}

async function showReport(ctx: Ctx, deps: Deps): Promise<void> {
  const read = await readReport(ctx, deps)
  const least = await readSetting(deps.db, 'centre.smallestShown', read.today)
  const origins = originsOf(await countPlaces(deps.db, ctx.state.caller.ability, read.period), read.lists.places, least)
  const {caller, lang} = ctx.state
  const t = translatorFor(ctx)
  const tabs = centreTabs(caller.ability, reportsPath, t)
  show(ctx, deps, 'damrongtham/report/show', {
    ...reportPage({...read, origins, least}, lang, t),
    tabs,
    sent: read.sent,
    notice: sendingNotice(read, t),
    sending: read.sends ? sendingLinks(read.period, read, t) : [],
  })
}

async function showPrint(ctx: Ctx, deps: Deps, kind: ReportDocumentKind): Promise<void> {
  const read = await readReport(ctx, deps, translator('th'))
  const since = sendingLines({...read, isToday: false}, translatorFor(ctx)).map((text) => ({text, href: null}))
  // The status lines describe the latest edition, so they are omitted when a specific edition is requested.
  if (read.report && !read.isToday)
    return showIssued(ctx, deps, reportForms[kind], read.report.id, queryOf(ctx).edition ? {} : {since})
  const drawn = await drawReport(deps, deps.db, kind, read)
  if (kind === 'print') return showDocument(ctx, deps, reportForms.print.view, drawn.model, since)
  // A draft prints the same counts that this user sees on the page.
  await showIssued(ctx, deps, {...reportForms[kind], draw: async () => drawn}, draftIdOf(read.period), {since})
}

async function sendTable(ctx: Ctx, deps: Deps): Promise<void> {
  const read = await readReport(ctx, deps)
  const t = translatorFor(ctx)
  const {lang} = ctx.state
  const bytes = await writeWorkbook({sheet: t('centreReport.centre'), ...sheetOf(read, sendingLines(read, t), lang, t)})
  sendWorkbook(ctx, titleOf(read.period, lang, t), bytes)
}

async function loadAgencies(ctx: Ctx, deps: Deps) {
  const {ability} = ctx.state.caller
  const today = deps.clock.today()
  const t = translatorFor(ctx)
  if (!canSome(ability, 'count', matterSubject)) throw notFound()
  const {year} = periodOf(queryOf(ctx), today)
  const agencies = await readAgencies(deps.db, ability, yearPeriod(year, today), t)
  return agenciesPage(agencies, year, today, t)
}
