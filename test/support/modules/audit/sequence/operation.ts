// Shared types and values for the random operations of the engagement sequence tests.

import type {Deps, Tx} from '#core'
import {newId} from '#lib'
import {addDays} from '#thai'
import {toUpload} from '../../../services/uploads.ts'
import type {EngagementSnapshot} from './office.ts'

/** Two random numbers: `pick` selects the row, and `much` selects the variant of the operation. */
export type RandomChoice = {pick: number; much: number}
export type SequenceOperation = (
  scene: EngagementSnapshot,
  choice: RandomChoice,
) => (tx: Tx, deps: Deps) => Promise<unknown>

/** A placeholder for a missing row, so that operations are also tried on rows that do not exist. */
export const nonexistentRow = {id: '01ARZ3NDEKTSV4RRFFQ69G5FAV', version: 1, findingId: '01ARZ3NDEKTSV4RRFFQ69G5FAV'}
export const pickRow = <T extends object>(rows: readonly T[], pick: number): T =>
  rows[pick % Math.max(rows.length, 1)] ?? (nonexistentRow as never)

export const fillerText = 'ตามที่ตรวจพบ'
export const uniqueEvidenceUpload = () => toUpload({field: 'files', name: 'หลักฐาน.txt', bytes: Buffer.from(newId())})
export const pickOfficialId = ({officials}: EngagementSnapshot, much: number) =>
  officials[much % officials.length] ?? ''
const later = [0, 0, 0, 3, 40, 300] as const
export const pickDayFromToday = ({today}: EngagementSnapshot, much: number) =>
  addDays(today, later[much % later.length] ?? 0)
