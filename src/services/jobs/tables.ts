import type {Json} from '#lib'
import type {JobState} from './job.ts'

declare module '#core' {
  interface Database {
    job: JobTable
  }
}

/**
 * A background job. `progress` is in thousandths. `payload`, `result`, `error` and the progress message `said` are
 * JSON.
 */
export type JobTable = {
  id: string
  kind: string
  state: JobState
  payload: Json<Record<string, unknown>>
  result: string | null
  error: string | null
  progress: number
  said: string | null
  accountId: string | null
  slot: string | null
  createdAt: string
  runAt: string
  leaseUntil: string | null
  leasedBy: string | null
  attempts: number
  finishedAt: string | null
}
