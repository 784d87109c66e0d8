// Gives memorandum numbers to the approval requests that are printed as sample documents.
import {type SampleOffice, submitPrefilledForm} from './office.ts'

/** The accounts that submit approval requests, each with the document number prefix of its unit. */
const proposers = [
  ['hr-head', 'มห 0017.5'],
  ['chief-auditor', 'มห 0017.6'],
  ['centre-head', 'มห 0017.1'],
  ['control-secretary', 'มห 0017.3'],
  ['privacy-officer', 'มห 0017.3'],
] as const

/** Gives a document number to the first decided request of each document type, unless the request already has one. */
export async function assignSampleMemorandumNumbers({deps: {db}, clientFor}: SampleOffice): Promise<void> {
  const requests = await db
    .selectFrom('decision')
    .select(({fn}) => fn.min<string>('id').as('id'))
    .where('state', 'in', ['approved', 'noted', 'ordered'])
    .groupBy('matter')
    .orderBy('matter')
    .execute()
  for (const [at, {id}] of requests.entries())
    for (const [proposer, prefix] of proposers) {
      const client = clientFor(proposer)
      const path = `/decisions/${id}/number`
      const page = await client.getJson(path)
      if (page.status === 303) break
      if (page.status !== 200) continue
      if (!page.json().form.fields.paperNumber.value)
        await submitPrefilledForm(client, path, {paperNumber: `${prefix}/${6001 + at}`})
      break
    }
}
