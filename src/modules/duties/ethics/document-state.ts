// Determines the approval status of a year's ethics plan or report.
import type {Reader} from '#core'
import {conflict} from '#lib'
import {readDocumentApprovalRequests} from '#services/approvals'
import {dutySubject} from '../duty.ts'
import {findEthicsYear} from './ethics.store.ts'
import {type EthicsDocumentKind, ethicsDocumentDefinitions} from './ethics.ts'

/**
 * Reads the approval status of an ethics plan or report. `requests` lists all its approval requests, newest first, and
 * `approvals` lists the approved ones. `request` is the pending or approved request that currently locks the text.
 * `signed` is the latest approval, which stays in force while an amendment is drafted or submitted.
 */
export async function readEthicsDocumentState(db: Reader, dutyId: string, kind: EthicsDocumentKind) {
  const {matter, column} = ethicsDocumentDefinitions[kind]
  const approvedId = (await findEthicsYear(db, dutyId))?.[column]
  const {all: requests, approved: approvals} = await readDocumentApprovalRequests(db, dutySubject, dutyId, matter)
  const request = requests.find(({id, state}) => id === approvedId || state === 'open')
  const unapproved = request ? 'proposed' : 'draft'
  return {state: approvedId ? 'approved' : unapproved, request, requests, approvals, signed: approvals[0]} as const
}

/**
 * Asserts that the ethics plan or report is still a draft.
 * @throws Refusal conflict if the document is submitted or approved
 */
export async function assertEthicsDraft(db: Reader, dutyId: string, kind: EthicsDocumentKind): Promise<void> {
  if ((await readEthicsDocumentState(db, dutyId, kind)).state !== 'draft') throw conflict('ethics.problem.frozen')
}
