// When a member's impartiality on an agenda item is challenged, the others may vote by secret ballot to let the member
// stay (Administrative Procedure Act, section 15). For each item, the proceedings form has one row of fields per
// recorded ballot, and an empty row for a new one.
import {field} from '#web'
import type {RecusalTable} from '../tables.ts'

type RecordedRecusals = {recusals: readonly RecusalTable[]}

export const challengeFieldNames = ['challenged', 'challengeGround', 'keepVotesFor'] as const

export const listChallengesWhereMemberStayed = ({recusals}: RecordedRecusals, itemId: string): RecusalTable[] =>
  recusals.filter((each) => each.itemId === itemId && each.kept === 1 && each.liftedAt === null)

export const buildRecusalChallengeBallotRows = (recorded: RecordedRecusals, itemId: string) =>
  [...listChallengesWhereMemberStayed(recorded, itemId), null].map((recusal, index) => ({
    key: `${itemId}-${index}`,
    recusal,
  }))

/** Returns the form field names of all challenge ballots of an item. */
export const listChallengeBallotFieldNames = (recorded: RecordedRecusals, itemId: string): string[] =>
  buildRecusalChallengeBallotRows(recorded, itemId).flatMap(({key}) =>
    challengeFieldNames.map((name) => field.rowField(name, key)),
  )
