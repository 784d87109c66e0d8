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
