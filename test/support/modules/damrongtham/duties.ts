// Fixtures for records of the Damrongtham centre that have a pending duty. Each return value can be passed to the
// scenarios in test/sweeps/duties.
import type {ExecutionContext} from 'ava'
import {manualsPath} from '#modules/damrongtham/permission/permission.ts'
import {type CentreFormFields, submitAndConfirm} from './centre-corrections.ts'
import {setUpReferralOffice} from './links.ts'

/** A triaged matter that was received on 4 January 2027. */
export async function setUpTriagedPetition(t: ExecutionContext, nature: 'complaint' | 'consumer' = 'complaint') {
  const office = await setUpReferralOffice(t)
  return {...office, owner: office.head, matter: await office.sorted({nature})}
}

/** Sets up a petition whose referral letter was sent to a district office on 15 January 2027. */
export async function setUpSentReferralLetter(t: ExecutionContext) {
  const office = await setUpTriagedPetition(t)
  return {...office, link: await office.matter.sent()}
}

export const consumerComplaintInput = {firmName: 'ร้านโขง', goods: 'ตู้เย็น', damage: 'ไม่เย็น', wish: 'ขอเงินคืน'}

/**
 * Sets up a consumer dispute whose consumer has not been given the required notices. If `result` is given, the first
 * mediation meeting was held on 7 January 2027.
 */
export async function setUpConsumerDispute(t: ExecutionContext, result?: 'agreed' | 'again' | 'failed') {
  const office = await setUpTriagedPetition(t, 'consumer')
  const take = (step: string, fields: CentreFormFields) =>
    submitAndConfirm(t, office.owner, `${office.matter.address}/consumer/${step}`, fields)
  office.on(result ? '2027-01-15' : '2027-01-04')
  await take('sheet', {...consumerComplaintInput, notices: 'none'})
  if (result) {
    await take('invitation', {plannedOn: '2027-01-07', beginsAt: '9.30', venue: 'ห้องไกล่เกลี่ย'})
    await take('record', {heldOn: '2027-01-07', present: 'สองฝ่าย', result})
  }
  return {...office, take}
}

/** Sets up a complete permit application whose deadline under the citizens' manual is 30 January 2027. */
export async function setUpPermitApplication(t: ExecutionContext) {
  const office = await setUpReferralOffice(t)
  const owner = office.officer
  const manual = {title: 'ค้าของเก่า', agency: 'ปกครอง', steps: 'ยื่น', papers: 'คำขอ', days: '15', fee: '0'}
  const request = {applicant: 'นายคำพอง', contact: '089', papers: 'คำขอ', receivedOn: '2027-01-15'}
  const published = await owner.post(`${manualsPath}/new`, manual)
  const {location} = await owner.post(`${published.location}/request`, request)
  return {
    ...office,
    owner,
    take: (step: string, fields: CentreFormFields) => submitAndConfirm(t, owner, `${location}/${step}`, fields),
  }
}
