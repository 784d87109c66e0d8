// Determines the approval status of a year's ethics plan or report.
import type {Reader} from '#core'
import {conflict} from '#lib'
import {decisionsOf} from '#services/approvals'
import {dutySubject} from '../duty.ts'
import {ethicsYearOf} from './ethics.store.ts'
import {type DocumentKind, ethicsDocuments} from './ethics.ts'

/**
 * Reads the approval status of an ethics plan or report. `request` is the open or approved request that has frozen the
 * text, and `requests` lists all requests, newest first. `signed` is the latest of the `approvals`, and stays in force
 * while an amendment is drafted or submitted.
 */
export async function readDocumentState(db: Reader, dutyId: string, kind: DocumentKind) {
  const {matter, column} = ethicsDocuments[kind]
  const approvedId = (await ethicsYearOf(db, dutyId))?.[column]
  const requests = (await decisionsOf(db, dutySubject, dutyId)).filter((each) => each.matter === matter)
  const request = requests.find(({id, state}) => id === approvedId || state === 'open')
  const unapproved = request ? 'proposed' : 'draft'
  const approvals = requests.filter(({state}) => state === 'approved')
  return {state: approvedId ? 'approved' : unapproved, request, requests, approvals, signed: approvals[0]} as const
}

/**
 * Asserts that the ethics plan or report is still a draft.
 * @throws Refusal conflict if the document is submitted or approved
 */
export async function assertDraft(db: Reader, dutyId: string, kind: DocumentKind): Promise<void> {
  if ((await readDocumentState(db, dutyId, kind)).state !== 'draft') throw conflict('ethics.problem.frozen')
}
