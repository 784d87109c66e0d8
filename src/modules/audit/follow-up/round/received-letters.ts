// The follow-up letters as an agency sees them.

import {type Ability, can, type Reader} from '#core'
import type {PageViewerContext} from '#web'
import {listFollowUpRounds, loadRoundProgress, type RoundLetter, readLetterFindingIds} from './round.store.ts'
import {type FollowUpLetterTable, formatQuarter, receivedFollowUpLetterPath} from './round.ts'
import {buildReplyBadge} from './round-step.ts'

/** An agency's page shows the letters of its latest rounds. */
const maxShownRounds = 4

/** An agency may read a sent letter only if it may still read every finding in it. */
export const mayAgencyReadLetter = (ability: Ability, letter: RoundLetter): boolean =>
  letter.sentOn !== null &&
  letter.findings.length === readLetterFindingIds(letter).length &&
  letter.findings.every((finding) => can(ability, 'answer', 'Finding', finding))

/** Lists the follow-up letters and reminders that the reader's agency has received, newest first. */
export async function listReceivedFollowUpLetters(db: Reader, {ability, today, t}: PageViewerContext) {
  const isReceived = ({agencyId, sentOn}: FollowUpLetterTable) =>
    sentOn !== null && can(ability, 'answer', 'Finding', {agencyId, issuedOn: sentOn})
  const rounds = (await listFollowUpRounds(db)).filter(({letters}) => letters.some(isReceived))
  const loaded = await Array.fromAsync(rounds.slice(0, maxShownRounds), (it) => loadRoundProgress(db, it, today))
  return loaded.flatMap((round) =>
    round.rows.flatMap((row) =>
      [row.first, ...row.reminders]
        .filter((letter) => mayAgencyReadLetter(ability, letter))
        .toReversed()
        .map(({id, remindsId, agencyName, letter, sentOn, dueOn}) => ({
          href: receivedFollowUpLetterPath(id),
          title: t(`followUpRound.received.${remindsId ? 'reminder' : 'first'}`, {quarter: formatQuarter(round, t)}),
          ...{agency: agencyName, letter, sentOn, dueOn},
          badge: buildReplyBadge(row, t),
        })),
    ),
  )
}
