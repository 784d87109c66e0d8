import type {ExecutionContext} from 'ava'
import {setUpComplaintCaseOffice} from '../integrity/dockets.ts'

type Way = {kind: string}
type Page = {next: Way[]; otherWays: Way[]; sections: Record<'top' | 'main' | 'aside', {view: string; model: never}[]>}

const kindsOf = (ways: Way[]) => ways.map(({kind}) => kind)
export const listNextStepKinds = (page: Page): string[] => kindsOf(page.next)
export const listOfferedStepKinds = (page: Page): string[] => kindsOf([...page.next, ...page.otherWays])

/** Returns the panels in one area of a docket's page as a JSON string. */
export const stringifyDocketPanels = (page: Page, place: keyof Page['sections']): string =>
  JSON.stringify(page.sections[place])

export const acceptedScreeningInput = {end: 'ours', marks: ['signed', 'identified', 'enough'], words: 'คำร้องชัดเจน'}

export const provincialPositionInput = {
  personnelType: 'ข้าราชการ',
  rank: 'วิชาการ ชำนาญการ',
  administration: 'provincial',
}

/**
 * Sets up the test office for complaint cases (see `setUpComplaintCaseOffice`). Adds the function `open`, which creates a case
 * whose complaint has already passed initial screening.
 */
export async function setUpComplaintScreeningOffice(t: ExecutionContext) {
  const office = await setUpComplaintCaseOffice(t)
  async function open(...args: Parameters<typeof office.docket>) {
    const docket = await office.docket(...args)
    await docket.put('screened', {end: 'ours', proposedOn: '2026-10-02'}, '2026-10-02')
    return docket
  }

  /** Returns the printable HTML of the document for the docket's latest step of this type. */
  async function paperOf(docket: Awaited<ReturnType<typeof open>>, kind: string): Promise<string> {
    const {steps} = await docket.page(office.officer)
    return (await office.officer.get(steps.find((step: Way) => step.kind === kind).paper)).text
  }
  const director = () => office.colleague('อำนวย เหนือขึ้นไป', [], {positionType: 'อำนวยการ', positionLevel: 'สูง'})
  return {...office, open, paperOf, director}
}
