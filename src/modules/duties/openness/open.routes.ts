// The public disclosure pages, which show data as it was when published. Only one value is read live: the date on which
// the office began keeping records in Mukda. Figures for periods before that date get a warning.

import {type Deps, translator} from '#core'
import {notFound, orNotFound} from '#lib'
import {findRootUnitId} from '#modules/compliance'
import {filesOfRecord, formatFileSize, listPublishedFiles, sendPublicCopy} from '#services/files'
import {addIncompleteRecordsNote, collectYearlyReportGenerators, type GeneratedReportBlock} from '#services/live-pages'
import {readSetting} from '#services/settings'
import {type Ctx, listPortals, type PageRouteRegistrar, show, translatorFor} from '#web'
import {dutyEvidenceSubject} from '../duty.ts'
import {findDisclosure, listPublishedItems, listPublishedYears} from './disclosure.store.ts'
import {
  type DisclosurePart,
  opennessPortalSegment,
  parseDisclosureSnapshot,
  publicDisclosurePath,
} from './disclosure.ts'
import {buildDisclosurePartsModel} from './parts.page.ts'

export const publicDisclosureRoutes: PageRouteRegistrar = (router, deps) => {
  router.get(publicDisclosurePath(), (ctx) => showYear(ctx, deps))
  router.get(`${publicDisclosurePath()}/:year`, (ctx) => showYear(ctx, deps))
  router.get(`${publicDisclosurePath()}/:year/:code`, (ctx) => showItem(ctx, deps))
  router.get(`${publicDisclosurePath()}/:year/:code/:file`, async (ctx) => {
    const {files} = await loadPublishedEdition(ctx, deps)
    sendPublicCopy(ctx, deps, orNotFound(files.find(({file}) => file.id === ctx.params.file)))
  })
}

export const hasPublicDisclosures = async ({db}: Deps): Promise<boolean> =>
  (await listPublishedYears(db, (await findRootUnitId(db)) ?? '')).length > 0

/**
 * Loads the published items of the year in the URL, defaulting to the latest published year.
 * @throws Refusal not-found
 */
async function loadPublishedYear(ctx: Ctx, deps: Deps) {
  const {db, clock} = deps
  const t = translatorFor(ctx)
  const requested = ctx.params.year
  const provinceId = (await findRootUnitId(db)) ?? ''
  const years = await listPublishedYears(db, provinceId)
  const year = years.find((each) => requested === undefined || String(each) === requested) ?? null
  if (year === null && requested !== undefined) throw notFound()
  const portals = []
  for (const {under, label, isOpen} of listPortals(deps))
    if (under !== opennessPortalSegment && (await isOpen(deps))) portals.push({label: t(label), href: `/${under}`})
  const rows = year === null ? [] : await listPublishedItems(db, provinceId, year)
  return {
    years,
    rows,
    page: {crumbs: [], year, doors: portals, office: await readSetting(db, 'office.name', clock.today())},
  }
}

async function showYear(ctx: Ctx, deps: Deps): Promise<void> {
  const {years, rows, page} = await loadPublishedYear(ctx, deps)
  show(ctx, deps, 'duties/openness/open', {
    ...page,
    title: translatorFor(ctx)('openness.public.title'),
    years: years.map((year) => ({label: String(year), href: publicDisclosurePath(year), current: year === page.year})),
    items: rows.map(({code, title, edition, publishedOn, url}) => ({
      ...{code, title, edition, publishedOn, url},
      href: publicDisclosurePath(page.year ?? 0, code),
    })),
  })
}

const thai = translator('th')
const replaceNoneWithUnrecorded = (cell: string) =>
  cell === thai('tally.none') ? thai('setting.records.missing') : cell
const markBlockUnrecorded = ({text, table, ...block}: GeneratedReportBlock): GeneratedReportBlock => ({
  ...block,
  ...(text && {text: replaceNoneWithUnrecorded(text)}),
  ...(table && {table: {...table, rows: table.rows.map((row) => row.map(replaceNoneWithUnrecorded))}}),
})

/**
 * Adds a warning to published figures for a period before the office kept those records in Mukda. The word 'none' is
 * replaced with 'not recorded', because the true number is unknown.
 */
async function annotateUnrecordedPeriods(deps: Deps, content: DisclosurePart[]): Promise<DisclosurePart[]> {
  const today = {db: deps.db, on: deps.clock.today(), t: thai}
  for (const part of content) {
    const {counts, alsoCounts} = collectYearlyReportGenerators(deps).get(part.name) ?? {}
    if (alsoCounts) {
      const [note] = await addIncompleteRecordsNote({...today, fiscalYear: part.fiscalYear}, alsoCounts, [])
      if (note && !part.blocks.some(({text}) => text === note.text))
        part.blocks = [note, ...part.blocks.map(markBlockUnrecorded)]
    }
    if (!counts) continue
    const blocks = await addIncompleteRecordsNote({...today, fiscalYear: part.fiscalYear}, counts, part.blocks)
    const wasWarned = blocks[0]?.text === part.blocks[0]?.text
    part.blocks = wasWarned ? blocks : blocks.map(markBlockUnrecorded)
  }
  return content
}

async function loadPublishedEdition(ctx: Ctx, deps: Deps) {
  const {rows, page} = await loadPublishedYear(ctx, deps)
  const item = rows.find(({code}) => code === ctx.params.code)
  const row = item && (await findDisclosure(deps.db, item.itemId, item.id))
  if (!item || !row) throw notFound()
  const originals = row.evidenceId ? await filesOfRecord(deps.db, dutyEvidenceSubject, row.evidenceId) : []
  return {page, item, row, files: await listPublishedFiles(deps.db, originals)}
}

async function showItem(ctx: Ctx, deps: Deps): Promise<void> {
  const {page, item, row, files} = await loadPublishedEdition(ctx, deps)
  show(ctx, deps, 'duties/openness/open-item', {
    ...page,
    title: `${item.code} ${item.title}`,
    back: publicDisclosurePath(page.year ?? 0),
    edition: row.edition,
    publishedOn: row.publishedOn,
    url: row.url,
    files: files.map(({file: {id, name}, copy}) => ({
      name,
      size: formatFileSize(copy.size ?? 0),
      href: `${publicDisclosurePath(page.year ?? 0, item.code)}/${id}`,
    })),
    parts: buildDisclosurePartsModel(await annotateUnrecordedPeriods(deps, parseDisclosureSnapshot(row.content))),
  })
}
