import {type Translate, translator} from '#core'
import {itemPath} from '../agenda/agenda-item.ts'
import {meetingSubject} from '../meeting/meeting.ts'
import type {Sitting} from '../meeting/meeting-file.ts'
import {quorumValues} from '../meeting/now.page.ts'
import type {Seat} from '../meeting/seat.store.ts'
import {presiderOf, type quorumIn} from '../room/sitting.ts'
import type {AgendaItemTable} from '../tables.ts'
import {countIn, decidedLines} from './decided.ts'
import {decidesPenalty} from './penalty.ts'
import type {VoteInput} from './resolution.fields.ts'
import {choicesIn, tallyOf, type VoteMethod, voteMethods} from './vote.ts'

/** A draft of the resolution. Minutes are confirmed in the words of the agenda. */
export function draftOf({proposal, kind, sourceSubject, sourceId, title}: AgendaItemTable, t: Translate): string {
  // a docket only asks the committee to consider its case
  if (proposal !== null && !decidesPenalty({kind, sourceId})) return proposal
  if (kind) return t(`agenda.model.${kind}`)
  return sourceSubject === meetingSubject ? title : ''
}

/** Shows a lost motion as it will print, and asks about blanks left in a model resolution. */
export function voteQuestions(vote: Omit<VoteInput, 'penalty'>, voters: readonly Seat[]) {
  const ids = voters.map(({id}) => id)
  const counted = tallyOf({...vote, choices: choicesIn(vote)}, ids)
  if ('problems' in counted) return []
  const {tally} = counted
  const thai = translator('th')
  const carried = tally.carried ? 1 : 0
  const count = carried ? [] : [countIn({...tally, carried, votesFor: tally.for, votesAgainst: tally.against}, thai)]
  const text = decidedLines({text: vote.text ?? '', instead: vote.instead, carried}, count, thai).join('\n')
  return carried === 0 || text.includes('…') ? [{key: 'resolution.willPrint', values: {text}}] : []
}

type Voting = {
  row: Sitting['row']
  item: AgendaItemTable
  way: VoteMethod
  voters: readonly Seat[]
  quorum: ReturnType<typeof quorumIn>
}

/** Above the form of a vote: the ways of voting, and what speaks against a decision now. */
export function voteHead({row, item, way, voters, quorum}: Voting, t: Translate) {
  const presider = presiderOf(voters, row)
  return {
    ways: voteMethods.map((each) => ({
      label: t(`resolution.way.${each}`),
      href: `${itemPath(item)}/resolution?way=${each}`,
      current: each === way,
    })),
    standing: {
      tone: quorum.holds ? 'info' : 'attention',
      title: t(quorum.holds ? 'room.quorumHolds' : 'room.quorumShort', quorumValues(quorum)),
      text: presider ? t('room.presides', {name: presider.name}) : t('room.problem.noPresider'),
      items: way === 'assent' ? [{text: t('resolution.assentAsks'), href: null}] : [],
    },
  }
}
