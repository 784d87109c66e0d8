import {type Deps, transact, translator} from '#core'
import {conflict} from '#lib'
import type {JobRun, JobRunner} from '#services/jobs'
import {isMailEnabled, queueMail} from '#services/mail'
import {sealLateCommittedEvents, sealTrail} from './seal.actions.ts'
import {findNewestTrailSeal, listSealRecipients, sealsPath, trailVerificationSubject} from './seal.store.ts'
import {sealFileName, serialiseTrailSeal} from './seal.ts'
import {verifyTrail} from './verify.ts'

/**
 * The result of a trail verification, as stored in its audit event. Each entry of `differences` is a problem name
 * followed by the affected id or seal number.
 */
export type TrailVerificationSummary = {events: number; problems: number; differences: string[]}

const maxRecordedProblems = 50

/** Verifies the trail and records the result as an event. Returns null if the job is aborted, as at shutdown. */
async function verifyAndRecord(
  deps: Deps,
  {caller, progress, signal}: JobRun,
): Promise<TrailVerificationSummary | null> {
  const total = (await findNewestTrailSeal(deps.db))?.events || 1
  try {
    const {events, problems, late} = await verifyTrail(deps, {
      onSeal(seal) {
        signal.throwIfAborted()
        progress(Math.min(1, seal.events / total))
      },
    })
    await sealLateCommittedEvents(deps, late)
    const differences = problems.slice(0, maxRecordedProblems).map(({problem, event}) => `${problem} ${event}`)
    const after = {events, problems: problems.length, differences}
    await transact(deps, caller, async (tx) =>
      tx.record({type: 'trail.seal.verified', ...trailVerificationSubject, after}),
    )
    return after
  } catch (error) {
    if (signal.aborted) return null
    throw error
  }
}

export const trailVerificationMessage = ({events, problems}: TrailVerificationSummary) => ({
  key: problems === 0 ? 'seal.holds' : 'seal.broken',
  values: {events, problems},
})

export const runTrailVerification: JobRunner = async (deps, run) => {
  const verified = await verifyAndRecord(deps, run)
  if (!verified) return null
  await sealTrail(deps)
  return {said: trailVerificationMessage(verified), location: sealsPath, open: {key: 'seal.title'}}
}

/**
 * The nightly job that verifies the trail and emails the newest seal to its recipients. The job fails if verification
 * fails, so that the system status page reports it.
 */
export const verifyAndMailSeal: JobRunner = async (deps, run) => {
  const verified = await verifyAndRecord(deps, run)
  if (!verified) return null
  const seal = await sealTrail(deps)
  const t = translator('th')
  const day = deps.clock.today()
  const {key, values} = trailVerificationMessage(verified)
  const mail = {
    subject: t(verified.problems === 0 ? 'seal.mail.subject' : 'seal.mail.subjectBroken', {day}),
    text: [t(key, values), t('seal.mail.keep'), serialiseTrailSeal(seal)].join('\n\n'),
    attachments: [{name: sealFileName(seal), type: 'text/plain', bytes: Buffer.from(serialiseTrailSeal(seal))}],
    once: `seal ${day}`,
  }
  for (const {address} of isMailEnabled(deps) ? await listSealRecipients(deps.db) : [])
    await transact(deps, run.caller, (tx) => queueMail(tx, deps, {...mail, to: {address}}))
  if (verified.problems > 0) throw conflict('seal.problem.broken')
  return {}
}
