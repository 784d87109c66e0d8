import {z} from 'zod'
import {canSome, type Deps} from '#core'
import {notFound} from '#lib'
import {applyListSortAndGrouping, buildListExport, buildListExportLink, listRoutes} from '#services/lists'
import {cleanText, fiscalYearOf} from '#thai'
import {type Ctx, field, formGroup, parseQueryParams, type Routes, show, translatorFor} from '#web'
import {centreTabs} from '../desk/tabs.ts'
import {newMatterPath} from '../entry/entry.ts'
import {loadCentreOptionLists} from '../lists.ts'
import {matterSubject, mattersPath} from '../matter/matter.ts'
import {mattersPage} from './list.page.ts'
import {matterListSource} from './list.source.ts'
import {listMattersOnPage} from './list.store.ts'
import {matterPageSize, parseMatterListQuery} from './list.ts'
import {searchMattersByPetitioner} from './similar.ts'

const view = 'damrongtham/list/index'

export function matterListRoutes(router: Routes, deps: Deps): void {
  listRoutes(router, deps, {
    path: mattersPath,
    view,
    page: (ctx) => loadList(ctx, deps, null),
    sheet: (ctx) => loadSheet(ctx, deps),
  })
  // The search uses POST, so that no petitioner's name appears in a URL.
  formGroup(router, deps, {messages: 'desk'})('search', {
    postTo: mattersPath,
    fields: {person: field.hidden(z.unknown().transform((typed) => cleanText(String(typed ?? '')).slice(0, 240)))},
    handle: async (_, {person}) => person,
    respond: async (person, _, ctx) => show(ctx, deps, view, await loadList(ctx, deps, person)),
  })
}

function loadSheet(ctx: Ctx, deps: Deps) {
  const {ability} = ctx.state.caller
  if (!canSome(ability, 'know', matterSubject)) throw notFound()
  const source = matterListSource(deps.db, ability, parseMatterListQuery(parseQueryParams(ctx)), translatorFor(ctx))
  return buildListExport(ctx, deps, {title: 'matter.many', source, event: 'damrongtham.matters.exported'})
}

const maxPetitionerMatches = 200

async function loadList(ctx: Ctx, deps: Deps, person: string | null) {
  const {caller} = ctx.state
  const t = translatorFor(ctx)
  const today = deps.clock.today()
  const canEdit = canSome(caller.ability, 'edit', matterSubject)
  if (!(person === null ? canSome(caller.ability, 'know', matterSubject) : canEdit)) throw notFound()
  const params = person === null ? parseMatterListQuery(parseQueryParams(ctx)) : {}
  const source = matterListSource(deps.db, caller.ability, params, t)
  // The results of a search by petitioner have no URL that a sorting or grouping link could point to. Both features are
  // therefore turned off by passing no columns.
  const list = await applyListSortAndGrouping(ctx, person === null ? source : {...source, columns: []}, {
    pageSize: matterPageSize,
  })
  const [rows, lists] = await Promise.all([
    person === null
      ? (list.rows ?? listMattersOnPage(deps.db, caller.ability, params))
      : searchMattersByPetitioner(deps, caller, {name: person, phone: person}, maxPetitionerMatches),
    loadCentreOptionLists(deps.db, today),
  ])
  const page = {
    ...mattersPage({asked: params, rows, person, lists, thisYear: fiscalYearOf(today)}, t),
    tabs: centreTabs(caller.ability, mattersPath, t),
    add: canEdit ? newMatterPath : null,
    export: person === null ? buildListExportLink(ctx, rows) : null,
  }
  return list.complete({...page, ...(list.total !== null && {lead: t('list.selected', {count: list.total})})})
}
