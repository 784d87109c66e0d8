import {assertUnchanged, type Work} from '#core'
import {conflict, invalidField} from '#lib'
import {type Attached, attachAll} from '#services/files'
import type {Upload} from '#web'
import {evidence} from './evidence.store.ts'
import {evidenceSubject, type NewEvidence} from './evidence.ts'

type Of = {unitId: string; edition: string; standard: string}

/** @throws Refusal forbidden; invalid when it begins in the future, or a file cannot be stored */
export async function addEvidence(
  work: Work,
  of: Of,
  {conforms, ...given}: NewEvidence,
  uploads: readonly Upload[],
): Promise<Attached> {
  work.require('add', evidenceSubject, of)
  if (given.fromDay > work.today) throw invalidField('fromDay', 'audit.problem.notYet')
  const row = {...of, ...given, conforms: conforms === 'yes' ? 1 : 0}
  const id = await evidence.add(work, 'add', row, 'added', {after: {conforms}})
  return attachAll(work, uploads, {subject: evidenceSubject, subjectId: id, unitId: of.unitId})
}

/**
 * From today on the evidence no longer counts. @throws Refusal not-found; forbidden; conflict when it was withdrawn or
 * changed meanwhile
 */
export async function withdrawEvidence(
  work: Work,
  id: string,
  {reason, version}: {reason: string; version: number},
): Promise<void> {
  const row = await evidence.held(work, id, 'add', null)
  if (row.withdrawnOn !== null) throw conflict('readiness.problem.withdrawn')
  assertUnchanged(row, version)
  const how = {withdrawnOn: work.today, withdrawnReason: reason, withdrawnByName: work.actor.name}
  await evidence.change(work, row, how, 'withdrawn', {reason})
}
