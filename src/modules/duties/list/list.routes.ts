// Routes for editing a duty year's checklist, item by item or by uploading a workbook.
import {can, type Deps} from '#core'
import {idPattern, notFound, Refusal} from '#lib'
import {
  buildImportFormOptions,
  buildImportPanel,
  findUploadedTable,
  loadUploadedFile,
  parseTableFile,
  tableUploadField,
} from '#services/imports'
import {type Ctx, correctionReason, field, formGroup, type Routes, sendWorkbook} from '#web'
import {formatDutyYearName} from '../duty.store.ts'
import {dutyItemPath, dutyPath} from '../duty.ts'
import {type DutyItemContext, type DutyYearContext, requireDutyItem, requireDutyYear} from '../year/load.ts'
import {
  assertChecklistEditable,
  checklistItemWithdrawal,
  checklistWorkbookPath,
  replaceChecklist,
  rewordChecklistItem,
  setChecklistSource,
} from './list.actions.ts'
import {
  buildLivePageSelectFields,
  checklistEntryFields,
  checklistEntryValues,
  checkPointsFieldName,
  loadChecklistContext,
  noLivePageChoice,
  validateChecklistEntry,
} from './list.fields.ts'
import {describeChecklistChanges} from './list.page.ts'
import {diffChecklist, maxDutyItems} from './list.ts'
import {isChecklistUnconfirmed, withChecklistWarning} from './warning.ts'
import {buildChecklistImportFormat, parseChecklistTable, writeChecklistWorkbook} from './workbook.ts'

export const withChecklistContext = async <Opened extends DutyYearContext>(opened: Opened) => ({
  ...opened,
  context: await loadChecklistContext(opened.deps, opened.deps.db, opened.duty),
})

async function loadUploadedChecklist(ctx: Ctx, deps: Deps) {
  const year = await withChecklistContext(await requireDutyYear(ctx, deps, 'edit'))
  const {table: id = ''} = ctx.params
  const sent = idPattern.test(id) ? await findUploadedTable(deps, id) : null
  if (sent?.kind !== 'duty-list' || sent.about.id !== year.duty.id) throw notFound()
  if (!can(year.caller.ability, 'read', 'SentTable', sent)) throw notFound()
  const {bytes, answers} = await loadUploadedFile(deps, id)
  const table = await parseTableFile(deps, bytes, buildChecklistImportFormat(year.context), answers, sent.name)
  try {
    return {...year, sent, table, list: await parseChecklistTable(table, year.context), problems: null}
  } catch (error) {
    if (!(error instanceof Refusal) || error.kind !== 'invalid') throw error
    return {
      ...year,
      sent,
      table,
      list: [],
      problems: error.problems.map(({message}) => year.t(message.key, message.values)),
    }
  }
}

async function buildPreview(year: Awaited<ReturnType<typeof loadUploadedChecklist>>) {
  const {list, problems, context, t} = year
  const callout = (tone: string, title: string, texts: string[]) => ({
    ...{tone, title: t(title), text: null},
    items: texts.map((text) => ({text, href: null})),
  })
  if (problems) return {changes: callout('danger', 'dutyList.problem.rows', problems), items: []}
  const changes = await describeChecklistChanges(year, diffChecklist(context.items, list))
  const pages = context.pages(t)
  return {
    changes: callout('info', changes.length > 0 ? 'dutyList.changes' : 'duty.change.none', changes),
    items: list.map(checklistEntryValues).map(({code, title, demands, page, ...points}) => ({
      ...{code, title, demands},
      page: pages.find(({value}) => value === page)?.label ?? null,
      levels: context.levels.map(({name}, at) => ({name, points: points[checkPointsFieldName(at)]})),
    })),
  }
}

export function checklistRoutes(router: Routes, deps: Deps): void {
  const form = formGroup<DutyYearContext>(router, deps, {
    messages: 'dutyList',
    flashOf: () => 'dutyList.said',
    load: (ctx) => requireDutyYear(ctx, deps, 'edit'),
    above: ({above}) => above,
  })
  const requireOpen = ({duty}: DutyYearContext) => assertChecklistEditable(deps.db, duty)
  const source = field.text(500, {optional: true, help: true})
  const sourceOf = ({duty}: DutyYearContext) => ({source: isChecklistUnconfirmed(duty) ? null : duty.listSource})
  form('workbook', {
    path: checklistWorkbookPath(':id'),
    requireOpen,
    fields: {file: tableUploadField('dutyList.field.file', maxDutyItems)},
    view: 'table-upload',
    ...buildImportFormOptions(deps, 'duty-list', ({duty}: DutyYearContext) => ({id: duty.id})),
  })
  router.get(`${checklistWorkbookPath(':id')}/example.xlsx`, async (ctx) => {
    const {duty, context, t} = await withChecklistContext(await requireDutyYear(ctx, deps, 'edit'))
    sendWorkbook(ctx, formatDutyYearName(duty, t).replaceAll('/', '-'), await writeChecklistWorkbook(context))
  })
  form('replacement', {
    path: `${checklistWorkbookPath(':id')}/:table`,
    load: (ctx: Ctx) => loadUploadedChecklist(ctx, deps),
    requireOpen,
    fields: {pages: buildLivePageSelectFields(), source},
    adapt: ({list, context}) => ({pages: buildLivePageSelectFields(list, context)}),
    suggest: (year) => ({
      ...sourceOf(year),
      ...Object.fromEntries(
        year.list.map(({position, page}) => [field.rowField('page', position), page ?? noLivePageChoice]),
      ),
    }),
    // The form must be rejected if either the duty year or the uploaded workbook's import record changed after the
    // preview. Their version numbers only increase, so one sum detects a change in either.
    version: ({duty, sent}) => duty.version + sent.version,
    view: 'duties/list-preview',
    model: async (year, {page}, ctx) => ({
      ...(await page()),
      ...(await buildPreview(year)),
      again: checklistWorkbookPath(year.duty.id),
      reading: buildImportPanel(ctx, year.sent, true),
    }),
    run(tx, {duty, sent, table}, {source, pages}, {version}) {
      const chosenPages = new Map(
        pages.filter(({page}) => page).map(({key, page}) => [Number(key), page === noLivePageChoice ? null : page]),
      )
      return replaceChecklist(tx, deps, duty.id, table, {source, chosenPages, version: version - sent.version})
    },
  })
  form('source', {
    path: `${dutyPath(':id')}/source`,
    fields: {source},
    values: sourceOf,
    version: ({duty}) => duty.version,
    model: async ({duty, t}, {page}) => withChecklistWarning(await page(), duty, t),
    run: (tx, {duty}, {source}, {version}) => setChecklistSource(tx, deps, duty.id, version, source),
  })
  const ofItem = (name: string) => ({
    path: `${dutyItemPath(':id')}/${name}`,
    load: async (ctx: Ctx) => withChecklistContext(await requireDutyItem(ctx, deps, 'edit')),
    requireOpen,
    version: ({item}: DutyItemContext) => item.version,
  })
  form('wording', {
    ...ofItem('wording'),
    fields: checklistEntryFields(),
    adapt: ({context}) => checklistEntryFields(context),
    values: ({item}) => ({...checklistEntryValues(item), ...(!item.listed && {code: null})}),
    check: (input, {context}) => validateChecklistEntry(input, context),
    run: (tx, {item}, input, {version}) => rewordChecklistItem(tx, deps, item, version, input),
  })
  form('removal', {
    ...ofItem('removal'),
    fields: {reason: correctionReason},
    run: (tx, {item}, input, {version}) => checklistItemWithdrawal.run(tx, deps, {id: item.id, version}, input),
  })
}
