import type {ExecutionContext} from 'ava'
import type {Client, TestResponse} from '../../app.ts'
import {createTestPerson} from '../../people.ts'
import {setUpComplaintCaseOffice} from '../integrity/dockets.ts'

export const dataRequestsUrl = '/duties/privacy/requests'
export const dataBreachesUrl = '/duties/privacy/breaches'

export const locationHeader = (answer: TestResponse): string => answer.headers.get('location') ?? ''
export const extractMainHtml = ({text}: TestResponse): string => /<main[\s\S]*<\/main>/.exec(text)?.[0] ?? ''

/** Sets up the office of `setUpComplaintCaseOffice` with a data protection officer (`guardian`) and an administrator. */
export async function setUpDataProtectionOffice(t: ExecutionContext) {
  const office = await setUpComplaintCaseOffice(t)
  const guardian = await office.colleague('พิทักษ์ ข้อมูล', ['privacy-officer'])
  const admin = office.nobody.as((await createTestPerson(office.deps, {roles: ['administrator']})).cookie)
  const grant = (path: string) => guardian.postJson(`${path}/answer`, {state: 'granted', answeredOn: '15/1/2570'})
  return {...office, guardian, admin, grant}
}

/** Reads the version that the forms of a data breach send. */
export const readBreachVersion = async (who: Client, path: string): Promise<string> =>
  String((await who.getJson(`${path}/facts`)).json().form.version)
