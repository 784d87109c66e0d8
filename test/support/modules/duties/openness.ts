import type {Client} from '../../app.ts'
import {readPreviewHash} from '../../pages/html.ts'
import {sampleFileBytes} from '../../services/files.ts'

/** The codes of the public disclosure items that a new province can publish without entering any further records. */
export const initiallyReadyItemCodes = ['O1', 'O16', 'O17']

/**
 * Publishes and thereby completes a year's disclosure items that Mukda generates: those in `codes`, or else all that
 * are ready.
 */
export async function publishReadyDisclosures(hr: Client, yearPath: string, codes?: string[]): Promise<string[]> {
  const {ready} = (await hr.getJson(`${yearPath}/publication`)).json() as {ready: {code: string}[]}
  const items = codes ?? ready.map(({code}) => code)
  const answer = await hr.postJson(`${yearPath}/publication`, {
    items,
    checked: 'yes',
    seen: readPreviewHash(await hr.get(`${yearPath}/publication`)),
  })
  if (answer.status !== 200) throw new Error(answer.text)
  return items
}

/**
 * Publishes a disclosure item as a link, with a screenshot and all requirements ticked.
 * @returns The HTTP status.
 */
export async function postDisclosureLink(hr: Client, itemPath: string, url = 'https://www.example.org/about') {
  const {version, demands} = (await hr.getJson(itemPath)).json() as {version: number; demands: unknown[]}
  const body = new FormData()
  body.set('url', url)
  body.set('version', String(version))
  body.set('files', new Blob([new Uint8Array(sampleFileBytes.png)]), 'page.png')
  for (const at of demands.keys()) body.append('met', String(at))
  const headers = {cookie: hr.cookie ?? '', 'sec-fetch-site': 'same-origin', accept: 'application/json'}
  return (await fetch(`${hr.url}${itemPath}/disclosure/link`, {method: 'POST', body, headers})).status
}

/**
 * Adds an anti-corruption measure, which makes the year's plan ready to publish. If `fields` has a `result`, the report
 * is ready too.
 */
export const addAntiCorruptionMeasure = (hr: Client, fields: object = {}, year = 2570) =>
  hr.postJson(`/duties/measures/new?year=${year}`, {
    plan: 'anti-corruption',
    title: 'อบรมเรื่องผลประโยชน์ทับซ้อน',
    goal: 'อบรม 80 คน',
    owner: 'กลุ่มงานบริหารทรัพยากรบุคคล',
    dueOn: `20/1/${year}`,
    budget: '45,000',
    ...fields,
  })
