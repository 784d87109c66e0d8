import {type Caller, can, canSome, type Deps, type Translate, translateCitation} from '#core'
import {forbidden, notFound, sumCounts} from '#lib'
import {findRootUnitId} from '#modules/compliance'
import {loadUnitDirectoryOnDate, officialPath, unitDirectory, unitFilter} from '#modules/personnel'
import {sendSpreadsheetExport} from '#services/lists'
import type {Lang} from '#thai'
import {
  buildCheckboxListPage,
  buildOpenWorkCard,
  buildTranslatedOptions,
  bulkSelectionFields,
  type Ctx,
  callout,
  checkboxListPageSize,
  type FormViewContext,
  fact,
  formGroup,
  formModel,
  parseQueryParams,
  type Routes,
  readPageOffset,
  toRowSelection,
  translatorFor,
  validateRowSelection,
  withQuery,
} from '#web'
import {choiceFilter, idFilter, readFilters, yearFilter} from '#web/fields'
import {buildDevelopmentDocumentLink} from '../document/document.store.ts'
import {decorationListDocumentType} from '../document/document.ts'
import {buildNominationObjectionPrompts, buildUnapprovedNomineeConfirmations} from '../document/warnings.ts'
import {
  applyDecorationBulkAction,
  canEditDecorationRow,
  decorationStepFields,
  isOwnDecorationRow,
  selectDecorationBulkActionFields,
  validateDecorationStep,
} from './decoration.actions.ts'
import {countEarlierPendingProposals, listDecorationYears} from './decoration.store.ts'
import {awardedDecorationsPath, decorationsPath} from './decoration.ts'
import {citation, type DecorationCriteria, findDecorationCriteria, findHighestDecoration} from './eligibility.ts'
import {decorationImportPath} from './import.actions.ts'
import {
  canCalculateEligibilityForYear,
  type DecorationListRow,
  type DecorationListViewName,
  decorationListViewNames,
  decorationOfficialsFilter,
  findCeremonyDateIfPast,
  getUnitIdForDecorationList,
  loadDecorationListIndex,
  loadDecorationRows,
  omitDecorationsAfterYear,
  streamDecorationRows,
  toBuddhistCalendarYear,
} from './list.ts'

const columnLabelKeys = ['name', 'post', 'held', 'decoration', 'why'].map((each) => `decoration.field.${each}`)

function buildRowNotes({why, proposal}: DecorationListRow, t: Translate): string[] {
  const reasons = why.map(({key, values}) => t(key, values))
  if (!proposal) return reasons
  const {ground, letter, sentOn, gazette, grantedOn, whyDropped, recordedByName: name} = proposal
  return [
    ...(reasons.length > 0 ? [t('decoration.note.against'), ...reasons] : []),
    t('decoration.note.by', {name}),
    ground && t('decoration.note.ground', {ground}),
    letter && sentOn && t('decoration.note.sent', {letter, day: sentOn}),
    gazette && grantedOn && t('decoration.note.announced', {gazette, day: grantedOn}),
    whyDropped,
  ].filter((each) => each !== null)
}

function formatListRow(row: DecorationListRow, unit: string, year: number, t: Translate) {
  const {id, post} = row.career
  const name = row.career.formerName ?? row.career.name
  const highest = findHighestDecoration(omitDecorationsAfterYear(row.career, year))
  const cells = [
    post,
    highest ? t('decoration.heldOn', {name: highest.name, day: highest.on}) : '',
    row.decoration ?? '',
  ]
  return {id: row.id, name, href: officialPath(id), under: unit, cells: [...cells, buildRowNotes(row, t).join(' · ')]}
}

const certaintyCallout = (lang: Lang, t: Translate) =>
  callout(
    citation.certainty === 'confirmed' ? 'info' : 'attention',
    t('decoration.certainty', {certainty: t(`rules.certainty.${citation.certainty}`)}),
    `${translateCitation(lang, citation.instrument)} · ${citation.note[lang]}`,
  )

/** Formats the eligibility table for display: for each level, its decoration classes and their conditions. */
function formatEligibilityTable({ladders, serviceYears, medalYears}: DecorationCriteria, t: Translate) {
  const of = (key: string, values: Record<string, string | number>) => t(`decoration.table.${key}`, values)
  return [
    ...Object.entries(serviceYears).map(([kind, years]) => fact(kind, of('service', {years}))),
    fact(t('decoration.table.medal'), of('service', {years: medalYears})),
    ...Object.entries(ladders).map(([grade, steps]) => {
      const sentences = steps.map(({class: name, levelYears, salary, salaryYears, after, afterYears = 0}) =>
        [
          name,
          levelYears && of('level', {years: levelYears}),
          salary && of('salary', {salary: salary * 100}),
          salaryYears && of('paid', {years: salaryYears}),
          after && of('after', {name: after, years: afterYears}),
        ]
          .filter(Boolean)
          .join(' '),
      )
      return fact(
        grade.replace(/[a-z]+$/, (group) => t(`entry.value.payGroup.${group}`)),
        sentences.join(' / '),
      )
    }),
  ]
}

export function decorationRoutes(router: Routes, deps: Deps): void {
  formGroup(router, deps, {messages: 'decoration'})('advance', {
    path: decorationsPath,
    async load(ctx: Ctx) {
      const request = await readRequest(ctx, deps)
      // Only POST requires the edit permission, because read-only users open this list too.
      if (ctx.method === 'POST' && !canSome(ctx.state.caller.ability, 'edit', 'DecorationProposal')) throw forbidden()
      return request
    },
    fields: {...bulkSelectionFields, ...decorationStepFields},
    adapt: ({view}, ctx) => selectDecorationBulkActionFields(view, ctx.state.body),
    widgets: ({view}) => ({
      step: {
        options: (t) =>
          buildTranslatedOptions([view, 'drop', view === 'sent' ? 'back' : 'change'], 'decoration.step', t),
      },
      decoration: {optional: view !== 'not'},
      ground: {optional: view !== 'not'},
      reason: {optional: view === 'sent'},
    }),
    values: ({view}) => ({step: view}),
    view: 'development/decorations',
    model: (request, shown, ctx) => decorationsPage(ctx, deps, request, shown),
    check: (input, {year, today}) => [...validateDecorationStep(input, year, today), ...validateRowSelection(input)],
    async questions({year, today, view, within}, {sentOn, all, ids}, {state: {caller}}) {
      if (!sentOn) return []
      const listed = await Array.fromAsync(
        streamDecorationRows(deps.db, decorationOfficialsFilter(caller.ability), year, today),
      )
      const rows = listed.filter(
        (row) => row.view === view && within(row) && canEditDecorationRow(caller, row) && (all || ids.includes(row.id)),
      )
      const unitId = (await findRootUnitId(deps.db)) ?? ''
      return [
        ...buildNominationObjectionPrompts(rows),
        ...(await buildUnapprovedNomineeConfirmations(
          deps.db,
          {unitId, matter: decorationListDocumentType, year},
          rows,
        )),
      ]
    },
    run: (tx, request, input) => applyDecorationBulkAction(tx, request, toRowSelection(input), input),
    redirect: (_, {address}) => address({}),
    flash: (count) => ({key: 'decoration.said', values: {count}}),
  })
  router.get(`${decorationsPath}/export.xlsx`, (ctx) => sendList(ctx, deps))
}

async function readRequest(ctx: Ctx, {db, clock}: Deps) {
  const {ability} = ctx.state.caller
  const query = parseQueryParams(ctx)
  const today = clock.today()
  if (!canSome(ability, 'read', 'DecorationProposal')) throw notFound()
  const filters = readFilters(query, {year: yearFilter, view: choiceFilter(decorationListViewNames), unit: idFilter})
  const year = filters.year ?? toBuddhistCalendarYear(today)
  const pastDay = findCeremonyDateIfPast(year, today)
  const directory = await (pastDay ? loadUnitDirectoryOnDate(db, pastDay) : unitDirectory(db))
  const view = filters.view ?? (year < toBuddhistCalendarYear(today) ? 'announced' : 'reach')
  const unit = filters.unit ?? ''
  const isWithin = (id: string | null | undefined): boolean =>
    unit === '' || id === unit || (!!id && isWithin(directory.get(id)?.parentId))
  return {
    ...{year, view, unit, directory, today, isWithin},
    within: ({career}: DecorationListRow) => isWithin(getUnitIdForDecorationList(career)),
    unitOf: ({career}: DecorationListRow) => directory.get(getUnitIdForDecorationList(career))?.label ?? '',
    address: (other: Record<string, string>, end = '') =>
      withQuery(decorationsPath + end, {year, view, unit, ...other}),
  }
}

type Request = Awaited<ReturnType<typeof readRequest>>

/**
 * Loads one page of the decorations list and the row count of each tab. `total` is the number of rows in the current
 * tab that the user may change.
 */
async function readPage({db}: Deps, {ability, actor}: Caller, {year, today, view, isWithin}: Request, before: number) {
  const officials = decorationOfficialsFilter(ability)
  const groups = (await loadDecorationListIndex(db, officials, year, today)).filter(({listedIn}) => isWithin(listedIn))
  const counts = new Map<DecorationListViewName, number>()
  for (const group of groups) counts.set(group.view, (counts.get(group.view) ?? 0) + group.places.length)
  const inView = groups.filter((group) => group.view === view)
  const editable = inView.filter(({unitId}) => can(ability, 'edit', 'DecorationProposal', {unitId}))
  const total = sumCounts(
    editable.map(
      ({places}) => places.filter(({officialId, name}) => !isOwnDecorationRow(actor, officialId, name)).length,
    ),
  )
  const end = before + checkboxListPageSize + 1
  const shown = inView
    .flatMap(({places}) => places.slice(0, end))
    .sort((a, b) => a.at - b.at)
    .slice(before, end)
  const ids = new Set(shown.map(({officialId, family}) => `${officialId}-${family}`))
  const rows = await loadDecorationRows(
    db,
    officials,
    year,
    today,
    shown.map(({officialId}) => officialId),
  )
  return {counts, total, rows: rows.filter((row) => row.view === view && ids.has(row.id))}
}

async function readLinks({db}: Deps, {ability}: Caller, year: number, t: Translate) {
  const unitId = (await findRootUnitId(db)) ?? ''
  const importLink = {label: t('decoration.form.import.title'), href: decorationImportPath, icon: 'upload'}
  return {
    approval: await buildDevelopmentDocumentLink(db, ability, {unitId, matter: decorationListDocumentType, year}, t),
    more: [
      {label: t('decoration.awarded.title'), href: awardedDecorationsPath, icon: 'clipboard'},
      ...(canSome(ability, 'edit', 'DecorationProposal') ? [importLink] : []),
    ],
  }
}

async function decorationsPage(ctx: Ctx, deps: Deps, request: Request, shown: FormViewContext) {
  const {year, view, unit, directory, today, unitOf, address} = request
  const {caller, lang} = ctx.state
  const t = translatorFor(ctx)
  const before = readPageOffset(ctx)
  const {counts, rows, total} = await readPage(deps, caller, request, before)
  const terms = canCalculateEligibilityForYear(year, today) ? findDecorationCriteria(year) : null
  const years = [
    ...new Set([
      ...(await listDecorationYears(deps.db)),
      toBuddhistCalendarYear(today),
      toBuddhistCalendarYear(today) + 1,
      year,
    ]),
  ].sort()
  const ofYears = years.map((each) => ({
    label: String(each),
    href: `${decorationsPath}?year=${each}${unit && `&unit=${unit}`}`,
    current: each === year,
  }))
  const ofViews = decorationListViewNames.map((each) => ({
    label: t('decoration.counted', {label: t(`decoration.state.${each}`), count: counts.get(each) ?? 0}),
    href: address({view: each}),
    current: each === view,
  }))
  const hiddenFields = Object.entries({year, view}).map(([name, value]) => ({name, value}))
  const filter = {...unitFilter(directory), kind: 'select', blank: 'list.all', optional: true} as const
  const {list: fields} = formModel({fields: [filter], submission: null}, {unit}, [], t)
  const open =
    year === toBuddhistCalendarYear(today) ? await countEarlierPendingProposals(deps.db, caller.ability, year) : []
  const earlier = open.map((each) => ({
    label: t('decoration.titleOf', {year: each.year}),
    note: t('decoration.counted', {label: t(`decoration.state.${each.state}`), count: Number(each.count)}),
    href: withQuery(decorationsPath, {year: each.year, view: each.state}),
  }))
  const place = {
    ...(await readLinks(deps, caller, year, t)),
    earlier: buildOpenWorkCard('earlier', t('list.earlier'), earlier),
    title: t('decoration.titleOf', {year}),
    crumbs: [{label: t('decoration.title'), href: null}],
    lead: terms ? t('decoration.lead', {day: terms.countedOn}) : t('decoration.leadPast'),
    address: address({}),
    tabs: [
      {label: t('decoration.field.year'), tabs: ofYears, isYears: true},
      {label: t('decoration.field.state'), tabs: ofViews},
    ],
    heads: columnLabelKeys,
    none: t('decoration.none'),
    act: {verb: t(`decoration.verb.${view}`), total},
    filters: {action: decorationsPath, count: unit ? 1 : 0, keep: hiddenFields, groups: [fields]},
    export: counts.has(view) ? {href: address({}, '/export.xlsx'), count: counts.get(view) ?? 0} : null,
    certainty: terms && certaintyCallout(lang, t),
    table: terms && formatEligibilityTable(terms, t),
  }
  const items = rows.map((row) => ({
    ...formatListRow(row, unitOf(row), year, t),
    ...(!canEditDecorationRow(caller, row) && {id: null}),
  }))
  return buildCheckboxListPage(place, items, before, shown, t)
}

const exported = {type: 'development.decoration.exported', subject: 'Unit'}

async function sendList(ctx: Ctx, deps: Deps): Promise<void> {
  const {year, view, unit, today, within, unitOf} = await readRequest(ctx, deps)
  const {caller, lang} = ctx.state
  const t = translatorFor(ctx)
  const isByTable = view === 'reach' || view === 'not'
  const all = await Array.fromAsync(
    streamDecorationRows(deps.db, decorationOfficialsFilter(caller.ability), year, today),
  )
  const listed = all.filter((row) => row.view === view && within(row))
  async function* rows() {
    for (const row of listed) {
      const {name, under, cells} = formatListRow(row, unitOf(row), year, t)
      yield [name, ...cells, under, row.career.personnelType, {date: row.career.enteredOn}]
    }
  }
  const unitId = unit || (caller.actor.grants.find(({scopeKind}) => scopeKind === 'unit')?.scopeId ?? '')
  const sheet = {
    name: `${t('decoration.exportName', {year})} ${t(`decoration.state.${view}`)}`,
    sheet: t(`decoration.state.${view}`),
    headings: [
      ...columnLabelKeys,
      ...['unitId', 'personnelType', 'enteredOn'].map((each) => `official.field.${each}`),
    ].map((key) =>
      key === columnLabelKeys.at(-1) && isByTable ? `${t(key)} (${certaintyCallout(lang, t).title})` : t(key),
    ),
    widths: [30, 40, 40, 32, 70, 45, 18, 14],
    wrap: true,
    rows: rows(),
    count: listed.length,
    eventOf: (count: number) => ({...exported, subjectId: unitId, unitId, after: {rows: count}}),
  }
  await sendSpreadsheetExport(ctx, deps, sheet)
}
