// Selects and reads the samples that the tests of print pages and Word files use.
import type {SampleCollection} from './collect.ts'
import {type DocumentSample, downloadWord} from './sample.ts'

/**
 * Returns one sample for each print route, preferably a short one from the example province, for tests that do not
 * depend on wording.
 */
export function selectSamplePerRoute(collection: SampleCollection): DocumentSample[] {
  const pages = collection.samples.filter(({form}) => !form)
  const isExample = (sample: DocumentSample) => Number(sample.office === collection.example)
  pages.sort((a, b) => isExample(a) - isExample(b) || b.html.length - a.html.length)
  return [...new Map(pages.map((sample) => [sample.pattern, sample])).values()]
}

export const downloadSampleWord = ({word, client, address}: DocumentSample) => word?.() ?? downloadWord(client, address)

/**
 * Handles the one value that changes during the test run: the time of a session's last use, which is printed in an
 * official's personal data export.
 */
const timeOfLastUse = /(?<=ใช้งานล่าสุด).{0,20}?\d\d:\d\d/g

export const toComparableText = (text: string) => text.replace(/\s+/g, '').normalize().replace(timeOfLastUse, '')
