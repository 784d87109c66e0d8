import type {Reader} from '#core'
import {type Message, readJson} from '#lib'
import {getLocalJobProgress} from './heartbeat.ts'
import type {JobState} from './job.ts'
import {findJobStatus} from './job-list.store.ts'

export type JobProgress = {state: JobState; percent: number; said: Message | null; error: Message | null}

/**
 * Loads a job's progress for the page of the record that the job works on. The calling page must check the permission.
 */
export async function loadJobProgress(db: Reader, id: string): Promise<JobProgress | null> {
  const job = await findJobStatus(db, id)
  if (!job) return null
  const here = job.state === 'running' ? getLocalJobProgress(id) : null
  return {
    state: job.state,
    percent: Math.floor((here?.thousandths ?? job.progress) / 10),
    said: here?.said ?? parseMessage(job.said),
    error: job.state === 'failed' ? parseMessage(job.error) : null,
  }
}

export const isJobActive = (job: {state: JobState} | null): boolean =>
  job?.state === 'waiting' || job?.state === 'running'

const parseMessage = (json: string | null): Message | null => (json === null ? null : readJson<Message>(json))
