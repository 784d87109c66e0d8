// The stages of a meeting, from its preparation to its confirmed minutes.
import {formatDay} from '#thai'
import {type PageReader, stagesOf} from '#web'
import type {MeetingTable, MinutesTable} from '../tables.ts'

const path = ['draft', 'called', 'open', 'ended', 'confirmed']

/** @param minutes null unless they are open to the reader */
export function meetingStages(
  {state, noticeSentOn, heldOn}: Pick<MeetingTable, 'state' | 'noticeSentOn' | 'heldOn'>,
  minutes: MinutesTable | null,
  {lang, t}: PageReader,
) {
  const days: Record<string, string | null | undefined> = {
    called: noticeSentOn,
    open: heldOn,
    confirmed: minutes?.confirmedOn,
  }
  return stagesOf(path, minutes?.state === 'confirmed' ? 'confirmed' : state, (stage) => {
    const day = days[stage]
    return {label: t(`meeting.stage.${stage}`), on: day ? formatDay(day, lang, 'short') : null}
  })
}
