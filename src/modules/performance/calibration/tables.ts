import type {Json} from '#lib'
import type {AppraisalStep} from './step.ts'

declare module '#core' {
  interface Database {
    appraisalReminder: AppraisalReminderTable
    appraisalScreening: AppraisalScreeningTable
    appraisalOpinion: AppraisalOpinionTable
    appraisalHonours: TopRatingsAnnouncementTable
  }
}

type Recorded = {recordedAt: string; recordedByName: string}

/** A reminder from HR to everyone responsible for a unit's appraisals that are pending at one step. */
export type AppraisalReminderTable = Recorded & {
  id: string
  roundId: string
  step: AppraisalStep
  unitId: string
  sentOn: string
}

/**
 * The committee that screens a round. `unitId` is the unit of the round, `committeeUnitId` the office whose secretary
 * serves the committee.
 */
export type AppraisalScreeningTable = Recorded & {
  id: string
  roundId: string
  unitId: string
  committeeId: string
  committeeUnitId: string
  version: number
}

/**
 * The screening committee's opinion on appraisal scores. It is about one appraisal (`appraisalId`) or one office's
 * scores (`unitId`). If both are null, it is about the whole round.
 */
export type AppraisalOpinionTable = Recorded & {
  id: string
  roundId: string
  appraisalId: string | null
  unitId: string | null
  meetingId: string
  meetingNumber: string
  heldOn: string
  agrees: number
  opinion: string | null
  answer: 'kept' | 'reconsidered' | null
  answerReason: string | null
  answeredOn: string | null
  version: number
}

/**
 * The announcement of a round's top ratings. `percents` is JSON, `{grade, percent}[]`, with each rating's salary
 * increase in hundredths of a percent.
 */
export type TopRatingsAnnouncementTable = Recorded & {
  id: string
  roundId: string
  percents: Json<{grade: string; percent: number}[]>
  publishedOn: string
  number: string
  version: number
}
