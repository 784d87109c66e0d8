// The public disclosure pages. They show published snapshots, and consult the live records only for the date on which
// those records begin.

import {type Deps, translator} from '#core'
import {notFound, orNotFound} from '#lib'
import {provinceUnit} from '#modules/compliance'
import {fileSize, filesOfRecord, sendFile} from '#services/files'
import {asFarAsRecorded, type Block, livePagesOf} from '#services/live-pages'
import {readSetting} from '#services/settings'
import {type Ctx, type DefinePages, portalsOf, show, translatorFor} from '#web'
import {evidenceSubject} from '../duty.ts'
import {editionOf, publicItems, publicYears} from './disclosure.store.ts'
import {openPath, openWord, type Part, readPublishedParts} from './disclosure.ts'
import {partsModel} from './parts.page.ts'

export const openRoutes: DefinePages = (router, deps) => {
  router.get(openPath(), (ctx) => showYear(ctx, deps))
  router.get(`${openPath()}/:year`, (ctx) => showYear(ctx, deps))
  router.get(`${openPath()}/:year/:code`, (ctx) => showItem(ctx, deps))
  router.get(`${openPath()}/:year/:code/:file`, async (ctx) => {
    const file = orNotFound((await editionIn(ctx, deps)).files.find(({id}) => id === ctx.params.file))
    await sendFile(ctx, deps, file, false)
  })
}

export const hasPublished = async ({db}: Deps): Promise<boolean> =>
  (await publicYears(db, (await provinceUnit(db)) ?? '')).length > 0

/**
 * Loads the published items of the year in the URL, defaulting to the latest published year.
 * @throws Refusal not-found
 */
async function yearIn(ctx: Ctx, deps: Deps) {
  const {db, clock} = deps
  const t = translatorFor(ctx)
  const requested = ctx.params.year
  const provinceId = (await provinceUnit(db)) ?? ''
  const years = await publicYears(db, provinceId)
  const year = years.find((each) => requested === undefined || String(each) === requested) ?? null
  if (year === null && requested !== undefined) throw notFound()
  const portals = []
  for (const {under, label, isOpen} of portalsOf(deps))
    if (under !== openWord && (await isOpen(deps))) portals.push({label: t(label), href: `/${under}`})
  const rows = year === null ? [] : await publicItems(db, provinceId, year)
  return {
    years,
    rows,
    page: {crumbs: [], year, doors: portals, office: await readSetting(db, 'office.name', clock.today())},
  }
}

async function showYear(ctx: Ctx, deps: Deps): Promise<void> {
  const {years, rows, page} = await yearIn(ctx, deps)
  show(ctx, deps, 'duties/openness/open', {
    ...page,
    title: translatorFor(ctx)('openness.public.title'),
    years: years.map((year) => ({label: String(year), href: openPath(year), current: year === page.year})),
    items: rows.map(({code, title, edition, publishedOn, url}) => ({
      ...{code, title, edition, publishedOn, url},
      href: openPath(page.year ?? 0, code),
    })),
  })
}

const thai = translator('th')
const unknownForNone = (cell: string) => (cell === thai('tally.none') ? thai('setting.records.missing') : cell)
const doubted = ({text, table, ...block}: Block): Block => ({
  ...block,
  ...(text && {text: unknownForNone(text)}),
  ...(table && {table: {...table, rows: table.rows.map((row) => row.map(unknownForNone))}}),
})

/**
 * Adds a warning to published figures that cover a period which turned out not to be recorded, and replaces their
 * 'none' with 'not recorded'.
 */
async function withinRecords(deps: Deps, content: Part[]): Promise<Part[]> {
  const today = {db: deps.db, on: deps.clock.today(), t: thai}
  for (const part of content) {
    const {counts, alsoCounts} = livePagesOf(deps).get(part.name) ?? {}
    if (alsoCounts) {
      const [note] = await asFarAsRecorded({...today, fiscalYear: part.fiscalYear}, alsoCounts, [])
      if (note && !part.blocks.some(({text}) => text === note.text)) part.blocks = [note, ...part.blocks.map(doubted)]
    }
    if (!counts) continue
    const blocks = await asFarAsRecorded({...today, fiscalYear: part.fiscalYear}, counts, part.blocks)
    const wasWarned = blocks[0]?.text === part.blocks[0]?.text
    part.blocks = wasWarned ? blocks : blocks.map(doubted)
  }
  return content
}

async function editionIn(ctx: Ctx, deps: Deps) {
  const {rows, page} = await yearIn(ctx, deps)
  const item = rows.find(({code}) => code === ctx.params.code)
  const row = item && (await editionOf(deps.db, item.itemId, item.id))
  if (!item || !row) throw notFound()
  return {page, item, row, files: row.evidenceId ? await filesOfRecord(deps.db, evidenceSubject, row.evidenceId) : []}
}

async function showItem(ctx: Ctx, deps: Deps): Promise<void> {
  const {page, item, row, files} = await editionIn(ctx, deps)
  show(ctx, deps, 'duties/openness/open-item', {
    ...page,
    title: `${item.code} ${item.title}`,
    back: openPath(page.year ?? 0),
    edition: row.edition,
    publishedOn: row.publishedOn,
    url: row.url,
    files: files.map(({id, name, size}) => ({
      name,
      size: fileSize(size),
      href: `${openPath(page.year ?? 0, item.code)}/${id}`,
    })),
    parts: partsModel(await withinRecords(deps, readPublishedParts(row.content))),
  })
}
