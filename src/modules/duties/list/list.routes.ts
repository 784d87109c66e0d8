// Routes for editing a duty year's checklist, item by item or by uploading a workbook.
import {can, type Deps} from '#core'
import {idPattern, notFound, Refusal} from '#lib'
import {readingPanel, receiving, sentOf, storedTable, tableIn, tableUpload} from '#services/imports'
import {type Ctx, correctionReason, field, formGroup, type Routes, sendWorkbook} from '#web'
import {dutyName} from '../duty.store.ts'
import {dutyPath, itemPath} from '../duty.ts'
import {type OpenedItem, type OpenedYear, openedItem, openedYear} from '../year/opened.ts'
import {doubted, isDoubted} from './doubt.ts'
import {assertEditable, itemWithdrawal, nameSource, replaceList, rewordItem, workbookPath} from './list.actions.ts'
import {checkEntry, entryFields, entryValues, listContext, noPage, pageChoiceFields, pointsName} from './list.fields.ts'
import {describeChanges} from './list.page.ts'
import {differences, mostItems} from './list.ts'
import {listForm, listInTable, workbookOfList} from './workbook.ts'

export const withList = async <Opened extends OpenedYear>(opened: Opened) => ({
  ...opened,
  context: await listContext(opened.deps, opened.deps.db, opened.duty),
})

async function sentList(ctx: Ctx, deps: Deps) {
  const year = await withList(await openedYear(ctx, deps, 'edit'))
  const {table: id = ''} = ctx.params
  const sent = idPattern.test(id) ? await sentOf(deps, id) : null
  if (sent?.kind !== 'duty-list' || sent.about.id !== year.duty.id) throw notFound()
  if (!can(year.caller.ability, 'read', 'SentTable', sent)) throw notFound()
  const {bytes, answers} = await storedTable(deps, id)
  const table = await tableIn(deps, bytes, listForm(year.context), answers, sent.name)
  try {
    return {...year, sent, table, list: await listInTable(table, year.context), problems: null}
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

async function previewOf(year: Awaited<ReturnType<typeof sentList>>) {
  const {list, problems, context, t} = year
  const callout = (tone: string, title: string, texts: string[]) => ({
    ...{tone, title: t(title), text: null},
    items: texts.map((text) => ({text, href: null})),
  })
  if (problems) return {changes: callout('danger', 'dutyList.problem.rows', problems), items: []}
  const changes = await describeChanges(year, differences(context.items, list))
  const pages = context.pages(t)
  return {
    changes: callout('info', changes.length > 0 ? 'dutyList.changes' : 'duty.change.none', changes),
    items: list.map(entryValues).map(({code, title, demands, page, ...points}) => ({
      ...{code, title, demands},
      page: pages.find(({value}) => value === page)?.label ?? null,
      levels: context.levels.map(({name}, at) => ({name, points: points[pointsName(at)]})),
    })),
  }
}

export function listFormRoutes(router: Routes, deps: Deps): void {
  const form = formGroup<OpenedYear>(router, deps, {
    messages: 'dutyList',
    flashOf: () => 'dutyList.said',
    load: (ctx) => openedYear(ctx, deps, 'edit'),
    above: ({above}) => above,
  })
  const requireOpen = ({duty}: OpenedYear) => assertEditable(deps.db, duty)
  const source = field.text(500, {optional: true, help: true})
  const sourceOf = ({duty}: OpenedYear) => ({source: isDoubted(duty) ? null : duty.listSource})
  form('workbook', {
    path: workbookPath(':id'),
    requireOpen,
    fields: {file: tableUpload('dutyList.field.file', mostItems)},
    view: 'table-upload',
    ...receiving(deps, 'duty-list', ({duty}: OpenedYear) => ({id: duty.id})),
  })
  router.get(`${workbookPath(':id')}/example.xlsx`, async (ctx) => {
    const {duty, context, t} = await withList(await openedYear(ctx, deps, 'edit'))
    sendWorkbook(ctx, dutyName(duty, t).replaceAll('/', '-'), await workbookOfList(context))
  })
  form('replacement', {
    path: `${workbookPath(':id')}/:table`,
    load: (ctx: Ctx) => sentList(ctx, deps),
    requireOpen,
    fields: {pages: pageChoiceFields(), source},
    adapt: ({list, context}) => ({pages: pageChoiceFields(list, context)}),
    suggest: (year) => ({
      ...sourceOf(year),
      ...Object.fromEntries(year.list.map(({position, page}) => [field.rowField('page', position), page ?? noPage])),
    }),
    // Both versions only increase, so their sum changes if the checklist or the upload's interpretation has changed
    // since the preview.
    version: ({duty, sent}) => duty.version + sent.version,
    view: 'duties/list-preview',
    model: async (year, {page}, ctx) => ({
      ...(await page()),
      ...(await previewOf(year)),
      again: workbookPath(year.duty.id),
      reading: readingPanel(ctx, year.sent, true),
    }),
    run(tx, {duty, sent, table}, {source, pages}, {version}) {
      const chosenPages = new Map(
        pages.filter(({page}) => page).map(({key, page}) => [Number(key), page === noPage ? null : page]),
      )
      return replaceList(tx, deps, duty.id, table, {source, chosenPages, version: version - sent.version})
    },
  })
  form('source', {
    path: `${dutyPath(':id')}/source`,
    fields: {source},
    values: sourceOf,
    version: ({duty}) => duty.version,
    model: async ({duty, t}, {page}) => doubted(await page(), duty, t),
    run: (tx, {duty}, {source}, {version}) => nameSource(tx, deps, duty.id, version, source),
  })
  const ofItem = (name: string) => ({
    path: `${itemPath(':id')}/${name}`,
    load: async (ctx: Ctx) => withList(await openedItem(ctx, deps, 'edit')),
    requireOpen,
    version: ({item}: OpenedItem) => item.version,
  })
  form('wording', {
    ...ofItem('wording'),
    fields: entryFields(),
    adapt: ({context}) => entryFields(context),
    values: ({item}) => ({...entryValues(item), ...(!item.listed && {code: null})}),
    check: (input, {context}) => checkEntry(input, context),
    run: (tx, {item}, input, {version}) => rewordItem(tx, deps, item, version, input),
  })
  form('removal', {
    ...ofItem('removal'),
    fields: {reason: correctionReason},
    run: (tx, {item}, input, {version}) => itemWithdrawal.run(tx, deps, {id: item.id, version}, input),
  })
}
