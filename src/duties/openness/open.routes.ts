// The office's public page. It reads kept copies only, and draws nothing from the records.
import {provinceUnit} from '../../compliance/index.ts'
import type {Ctx} from '../../platform/http/context.ts'
import {doorsOf} from '../../platform/http/doors.ts'
import {show, wordsFor} from '../../platform/http/page.ts'
import {notFound} from '../../platform/refusal.ts'
import {readSetting} from '../../platform/settings/index.ts'
import type {DefinePages, Parts} from '../../platform/slice.ts'
import {editionOf, publicItems, publicYears} from './disclosure.store.ts'
import {openAddress, openWord} from './disclosure.ts'
import {partsModel} from './parts.page.ts'

export const openRoutes: DefinePages = (router, parts) => {
  router.get(openAddress(), (ctx) => showYear(ctx as Ctx, parts))
  router.get(`${openAddress()}/:year`, (ctx) => showYear(ctx as Ctx, parts))
  router.get(`${openAddress()}/:year/:code`, (ctx) => showItem(ctx as Ctx, parts))
}

export const hasPublished = async ({db}: Parts): Promise<boolean> =>
  (await publicYears(db, (await provinceUnit(db)) ?? '')).length > 0

/** The latest year where the address names none. @throws Refusal not-found */
async function yearIn(ctx: Ctx, parts: Parts) {
  const [{db, clock}, t, asked] = [parts, wordsFor(ctx), ctx.params.year]
  const provinceId = (await provinceUnit(db)) ?? ''
  const years = await publicYears(db, provinceId)
  const year = years.find((each) => asked === undefined || String(each) === asked) ?? null
  if (year === null && asked !== undefined) throw notFound()
  const doors = []
  for (const {under, label, isOpen} of doorsOf(parts))
    if (under !== openWord && (await isOpen(parts))) doors.push({label: t(label), href: `/${under}`})
  const rows = year === null ? [] : await publicItems(db, provinceId, year)
  return {years, rows, page: {crumbs: [], year, doors, office: await readSetting(db, 'office.name', clock.today())}}
}

async function showYear(ctx: Ctx, parts: Parts): Promise<void> {
  const {years, rows, page} = await yearIn(ctx, parts)
  show(ctx, parts, 'duties/openness/open', {
    ...page,
    title: wordsFor(ctx)('openness.public.title'),
    years: years.map((year) => ({label: String(year), href: openAddress(year), current: year === page.year})),
    items: rows.map(({code, title, edition, publishedOn, url}) => ({
      ...{code, title, edition, publishedOn, url},
      href: openAddress(page.year ?? 0, code),
    })),
  })
}

async function showItem(ctx: Ctx, parts: Parts): Promise<void> {
  const {rows, page} = await yearIn(ctx, parts)
  const item = rows.find(({code}) => code === ctx.params.code)
  const row = item && (await editionOf(parts.db, item.itemId, item.id))
  if (!item || !row) throw notFound()
  show(ctx, parts, 'duties/openness/open-item', {
    ...page,
    title: `${item.code} ${item.title}`,
    back: openAddress(page.year ?? 0),
    edition: row.edition,
    publishedOn: row.publishedOn,
    url: row.url,
    parts: partsModel(JSON.parse(row.content)),
  })
}
