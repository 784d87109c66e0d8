import type {Deps} from '#core'
import type {PageViewerContextWithActor} from '#web'
import {buildOneClickButton} from '../meeting/instant-button.ts'
import type {MeetingRow} from '../meeting/meeting.store.ts'
import {meetingPath} from '../meeting/meeting.ts'
import {currentPackEdition} from '../pack/read-pack.ts'
import {listUnseenAgendaChanges} from './agenda-change.store.ts'
import {agendaChangeMessage, changedAgendaItemPath} from './agenda-change.ts'

/**
 * Builds the notice of agenda changes that a member or the secretary has not acknowledged. Returns null if there are none, or if
 * `itemId` is given and none concerns that item.
 */
export async function buildAgendaChangesNotice(
  deps: Deps,
  row: MeetingRow,
  {ability, actor, t}: PageViewerContextWithActor,
  itemId?: string,
) {
  if ((row.state !== 'called' && row.state !== 'open') || actor.accountId === null) return null
  const changes = await listUnseenAgendaChanges(deps.db, {ability, actor}, actor.accountId, row.id)
  const latest = changes.at(-1)
  if (!latest || (itemId && !changes.some((change) => change.itemId === itemId))) return null
  const items = changes.map((change) => {
    const {key, values} = agendaChangeMessage(change)
    return {text: t(key, values), href: changedAgendaItemPath(change)}
  })
  const action = `${meetingPath(row.id)}/changes/seen`
  return {
    title: t('pack.change.title'),
    text: t('pack.change.text', {edition: await currentPackEdition(deps, row)}),
    items: [...new Map(items.map((item) => [item.href + item.text, item])).values()],
    seen: buildOneClickButton({action, label: t('pack.form.seen.submit'), hidden: {upTo: latest.id}}, t),
  }
}

export type AgendaChangesNotice = Awaited<ReturnType<typeof buildAgendaChangesNotice>>
