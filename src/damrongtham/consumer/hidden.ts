// A third person's data is hidden in the dispute of a matter too. Papers that went out stay as they were.
import type {Reader} from '../../platform/db/database.ts'
import {differs} from '../../platform/with-events.ts'
import type {Work} from '../../platform/work.ts'
import {disputeOf, disputes, mediations, meetingsOf} from './consumer.store.ts'

const inDispute = ['damage', 'wish', 'evidence', 'evidenceWanted', 'terms', 'opinion', 'decision'] as const
const inMeeting = ['present', 'offer'] as const

const hiddenIn = <Name extends string>(
  row: Record<Name, string | null>,
  names: readonly Name[],
  hide: (text: string) => string,
) => Object.fromEntries(names.flatMap((name) => (row[name] === null ? [] : [[name, hide(row[name])]])))

export async function disputeTexts(db: Reader, id: string): Promise<string[]> {
  const [dispute, meetings] = [await disputeOf(db, id), await meetingsOf(db, [id])]
  return [
    ...inDispute.flatMap((name) => dispute?.[name] ?? []),
    ...meetings.flatMap((meeting) => inMeeting.flatMap((name) => meeting[name] ?? [])),
  ]
}

/** Of a locked matter. */
export async function hideInDispute(work: Work, id: string, hide: (text: string) => string): Promise<void> {
  const dispute = await disputeOf(work.db, id)
  if (!dispute) return
  const touched = (await meetingsOf(work.db, [id])).filter((row) => differs(row, hiddenIn(row, inMeeting, hide)))
  for (const row of touched) await mediations.update(work, row, hiddenIn(row, inMeeting, hide))
  const changes = hiddenIn(dispute, inDispute, hide)
  if (touched.length > 0 || differs(dispute, changes)) await disputes.change(work, dispute, changes)
}
