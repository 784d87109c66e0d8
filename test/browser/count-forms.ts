// Counts the forms that a job takes.
import type {Page} from 'playwright-core'

/**
 * Collects the path of every form that these pages submit from now on. A form that is refused, or that asks a question,
 * counts again when it is sent again. Background requests, such as a saved draft, do not count.
 */
export function countForms(...pages: Page[]): string[] {
  const sent: string[] = []
  for (const page of pages)
    page.on('request', (request) => {
      // A form with files is sent by XMLHttpRequest, to show its progress. All background requests use fetch.
      const isForm = request.isNavigationRequest() || request.resourceType() === 'xhr'
      if (request.method() === 'POST' && isForm) sent.push(new URL(request.url()).pathname)
    })
  return sent
}
