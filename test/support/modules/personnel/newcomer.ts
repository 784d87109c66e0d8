import type {ExecutionContext} from 'ava'
import {transact} from '#core'
import {applyOrders} from '#modules/personnel/order/effect/effect.actions.ts'
import {createPosition} from '#modules/personnel/position/position.actions.ts'
import type {JobRun} from '#services/jobs'
import type {Day} from '#thai'
import {consoleCaller} from '../../console.ts'
import {setUpPersonnelOrderOffice} from './hr-desk.ts'
import type {Fields} from './official-form.ts'
import {fakeNationalId} from './personnel-file.ts'
import {positionInput} from './positions.ts'

export const newcomerInput = {
  nationalId: fakeNationalId(50),
  title: 'นางสาว',
  firstName: 'มาใหม่',
  surname: 'ตั้งใจ',
  birthDate: '5/3/2545',
  toSalary: '18,150',
}

/** Sets up the office for orders with the vacant position 2001, and functions that let time pass. */
export async function setUpNewcomerOffice(t: ExecutionContext) {
  const office = await setUpPersonnelOrderOffice(t)
  const {deps, hr, treasury} = office
  const caller = await consoleCaller(deps)
  const addPosition = (number: string, more: Parameters<typeof positionInput>[1] = {}) =>
    transact(deps, caller, (tx) => createPosition(tx, {...positionInput(treasury, {number, ...more}), since: null}))
  const positionId = await addPosition('2001')
  const send = (more: Fields = {}) =>
    hr.post('/personnel/orders/newcomer', {...newcomerInput, positionId, effectiveOn: '1/2/2570', ...more})
  /** Drafts the appointment, and returns its path and the ID of the newcomer's file. */
  async function appoint(more: Fields = {}) {
    const {status, location = '', text} = await send(more)
    t.is(status, 303, text)
    const at = location?.split('?')[0] ?? ''
    return {at, id: String((await office.page(at)).lines[0].href).slice(-26)}
  }
  /** Moves the clock to a day, and applies the orders that are due. */
  async function reach(day: Day) {
    Object.assign(deps.clock, {today: () => day})
    await applyOrders(deps, {caller, signal: new AbortController().signal} as JobRun)
  }
  return {...office, positionId, addPosition, sendNewcomer: send, appoint, reach}
}
