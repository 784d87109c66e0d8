import type {Client} from '../app.ts'
import {samples} from '../services/files.ts'

/** The items that a province without further records can publish at once. */
export const readyAtOnce = ['O1', 'O16', 'O17']

/** Publishes these items of a year from their live pages, or all that are ready, and so finishes them. */
export async function publishReady(hr: Client, yearPath: string, codes?: string[]): Promise<string[]> {
  const {ready} = (await hr.getJson(`${yearPath}/publication`)).json() as {ready: {code: string}[]}
  const items = codes ?? ready.map(({code}) => code)
  const answer = await hr.postJson(`${yearPath}/publication`, {items, checked: 'yes'})
  if (answer.status !== 200) throw new Error(answer.text)
  return items
}

/** Publishes a link with its picture and all demands ticked. @returns the status */
export async function publishLinkOf(hr: Client, itemPath: string, url = 'https://www.example.org/about') {
  const {version, demands} = (await hr.getJson(itemPath)).json() as {version: number; demands: unknown[]}
  const body = new FormData()
  body.set('url', url)
  body.set('version', String(version))
  body.set('files', new Blob([new Uint8Array(samples.png)]), 'page.png')
  for (const at of demands.keys()) body.append('met', String(at))
  const headers = {cookie: hr.cookie ?? '', 'sec-fetch-site': 'same-origin', accept: 'application/json'}
  return (await fetch(`${hr.url}${itemPath}/disclosure/link`, {method: 'POST', body, headers})).status
}

/** A measure of the fiscal year 2570, which makes its plan ready; with a `result` its report too. */
export const addMeasure = (hr: Client, fields: object = {}, year = 2570) =>
  hr.postJson(`/duties/measures/new?year=${year}`, {
    plan: 'anti-corruption',
    title: 'อบรมเรื่องผลประโยชน์ทับซ้อน',
    goal: 'อบรม 80 คน',
    owner: 'กลุ่มงานบริหารทรัพยากรบุคคล',
    dueOn: `20/1/${year}`,
    budget: '45,000',
    ...fields,
  })
