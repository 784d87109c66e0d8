// The 'go to page' form of a meeting pack. It redirects to the agenda item that contains the page, or explains why it
// cannot.
import type {Ability, Deps, Reader} from '#core'
import {type Message, pluckIds} from '#lib'
import {filesOfRecords} from '#services/files'
import {getPageViewerContext, pageHead, type Routes, show} from '#web'
import {meetingPath} from '../meeting/meeting.ts'
import {meetingCrumbs, requireVisibleMeeting} from '../meeting/meeting-reading.ts'
import {loadPackPageLabels} from '../pack/pack.store.ts'
import {findVisibleAgendaItem, listAgendaItemPositions} from './agenda-item.store.ts'
import {agendaItemPath, agendaItemSubject, numberAgendaItems} from './agenda-item.ts'
import {loadMinutesLinks} from './minutes-link.store.ts'
import {isPageInAnyPackEdition} from './pack-page.store.ts'
import {
  buildGoToPageForm,
  enclosurePageAnchor,
  goToPagePath,
  type PageLabels,
  parseEnteredPageNumber,
} from './pack-page.ts'

export function packPageRoutes(router: Routes, deps: Deps): void {
  router.get(goToPagePath(':id'), async (ctx) => {
    const row = await requireVisibleMeeting(ctx, deps)
    const {t, ability} = getPageViewerContext(ctx, deps)
    const typed = String(ctx.query.number ?? '')
    const labels = await loadPackPageLabels(deps.db, row.id)
    const found = await findPage(deps.db, ability, {meetingId: row.id, labels, page: parseEnteredPageNumber(typed)})
    if (typeof found === 'string') return ctx.redirect(found)
    show(ctx, deps, 'committee/agenda/go-to-page', {
      ...pageHead(t('pack.page.goTo'), ...meetingCrumbs(row, t)),
      why: t(found.key, found.values),
      goToPage: buildGoToPageForm(row.id, labels, typed),
      contents: `${meetingPath(row.id)}#agenda`,
    })
  })
}

type PageQuery = {meetingId: string; labels: PageLabels; page: string | null}

/**
 * Returns the URL of a page of the meeting pack, or a message that explains why the page is unavailable. If the page
 * belongs to an agenda item that is hidden from the user, the message gives only the item's number, which the user's
 * own copy of the pack also shows.
 */
async function findPage(db: Reader, ability: Ability, {meetingId, labels, page}: PageQuery): Promise<string | Message> {
  if (labels.size === 0) return {key: 'pack.page.unnumbered'}
  if (page === null) return {key: 'pack.page.unreadable'}
  const hasPage = (sectionId: string) => labels.get(sectionId)?.includes(page)
  if (['cover', 'contents'].some(hasPage)) return `${meetingPath(meetingId)}#agenda`
  const places = await listAgendaItemPositions(db, meetingId)
  const itemIds = pluckIds(places.filter(({state}) => state !== 'withdrawn'))
  const file = (await filesOfRecords(db, agendaItemSubject, itemIds)).find(
    ({id, replacedBy}) => !replacedBy && hasPage(id),
  )
  const itemId = file?.subjectId ?? itemIds.find((id) => hasPage(id) || hasPage(`minutes-${id}`))
  if (!itemId)
    return {
      key: (await isPageInAnyPackEdition(db, meetingId, page)) ? 'pack.page.removed' : 'pack.page.unknown',
      values: {page},
    }
  const item = await findVisibleAgendaItem(db, ability, meetingId, itemId)
  if (!item) return {key: 'pack.page.withheld', values: {page, number: numberAgendaItems(places).get(itemId) ?? ''}}
  if (file) return `${agendaItemPath(item)}#${enclosurePageAnchor(file.id, labels.get(file.id)?.indexOf(page) ?? 0)}`
  if (hasPage(item.id)) return agendaItemPath(item)
  return (await loadMinutesLinks(db, ability, [item])).get(item.id) ?? agendaItemPath(item)
}
