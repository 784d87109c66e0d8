// The view of a meeting that is shown on the room's projector. Guests and recused members may see the screen. An agenda
// item that is secret or has recusals therefore appears only by number, regardless of who is signed in.
import type {Deps} from '#core'
import {filesOfRecord, listLatestFileVersions} from '#services/files'
import {type PageViewerContextWithActor, pageHead} from '#web'
import {agendaItemSubject, formatEnclosureNumber} from '../agenda/agenda-item.ts'
import type {MeetingRow} from '../meeting/meeting.store.ts'
import {isMeetingOver, meetingPath} from '../meeting/meeting.ts'
import {loadLiveMeeting} from '../meeting/meeting-file.ts'
import {formatMeetingName} from '../meeting/meeting-reading.ts'
import {meetingBadge} from '../meeting/meetings.page.ts'
import {agendaItemBadge, describeItemOutcome} from '../meeting/now.page.ts'
import {loadPackPageLabels} from '../pack/pack.store.ts'
import {formatPageRange} from '../pack/pack.ts'
import {formatResolutionText} from '../resolution/resolution-wording.ts'
import {findRestrictedItemIds} from '../ties.store.ts'

export async function projectorPage(deps: Deps, row: MeetingRow, reader: PageViewerContextWithActor) {
  const {t} = reader
  const sitting = await loadLiveMeeting(deps, row, reader)
  const {currentId, lastId, numbers} = sitting
  const restricted = await findRestrictedItemIds(deps.db, row)
  const shown = sitting.items.filter(({id}) => !restricted.has(id))

  async function currentOf(id: string) {
    const item = shown.find((each) => each.id === id)
    const place = numbers.get(id) ?? ''
    const labels = await loadPackPageLabels(deps.db, row.id)
    const files = item ? listLatestFileVersions(await filesOfRecord(deps.db, agendaItemSubject, id)) : []
    const pagesOf = (sectionId: string, key: string, number = '') => {
      const range = formatPageRange(labels.get(sectionId))
      return range ? [t(key, {range, number})] : []
    }
    return {
      place,
      title: item?.title ?? t('room.projector.notShown'),
      motion: item?.proposal ?? null,
      pages: [
        ...pagesOf(id, 'room.projector.pages'),
        ...pagesOf(`minutes-${id}`, 'room.projector.minutesPages'),
        ...files.flatMap((file, at) =>
          pagesOf(file.id, 'room.projector.enclosurePages', formatEnclosureNumber(item ?? {}, place, at)),
        ),
      ],
    }
  }

  const last = shown.find(({id}) => id === lastId)
  const resolution = sitting.resolutions.find(({itemId}) => itemId === last?.id)
  return {
    ...pageHead(formatMeetingName(row, t)),
    refresh: isMeetingOver(row) ? null : `${meetingPath(row.id)}/projector`,
    state: meetingBadge(row, t).label,
    current: currentId ? await currentOf(currentId) : null,
    result: last
      ? {
          place: numbers.get(last.id) ?? '',
          title: last.title,
          text: resolution ? formatResolutionText(resolution, t) : null,
          outcome: describeItemOutcome(sitting, last.id, t) ?? agendaItemBadge(last.state, t).label,
        }
      : null,
  }
}
