// Finds how far a year's plan or report is on its way to the signer.
import type {Reader} from '#core'
import {conflict} from '#lib'
import {decisionsOf} from '#services/approvals'
import {dutySubject} from '../duty.ts'
import {ethicsYearOf} from './ethics.store.ts'
import {type DocumentKind, ethicsDocuments} from './ethics.ts'

/** `request` is the open or approved request that has frozen the text. `requests` are all of them, the latest first. */
export async function readDocumentState(db: Reader, dutyId: string, kind: DocumentKind) {
  const {matter, column} = ethicsDocuments[kind]
  const approvedId = (await ethicsYearOf(db, dutyId))?.[column]
  const requests = (await decisionsOf(db, dutySubject, dutyId)).filter((each) => each.matter === matter)
  const request = requests.find(({id, state}) => id === approvedId || state === 'open')
  const unapproved = request ? 'proposed' : 'draft'
  return {state: approvedId ? 'approved' : unapproved, request, requests} as const
}

/** @throws Refusal conflict if the document is proposed or approved */
export async function assertDraft(db: Reader, dutyId: string, kind: DocumentKind): Promise<void> {
  if ((await readDocumentState(db, dutyId, kind)).state !== 'draft') throw conflict('ethics.problem.frozen')
}
