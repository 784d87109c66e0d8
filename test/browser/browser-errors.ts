import type {BrowserContext} from 'playwright-core'

/** Whether a resource type is a subresource, such as a script or an image, and not the page itself. */
const isPart = (kind: string) => kind !== 'document'

/**
 * Appends the console errors, uncaught exceptions and failed subresource requests of every page in `context` to
 * `complaints`. Content Security Policy violations appear as console errors. Set `refusals` if the test expects error
 * responses, so that they are ignored.
 */
export function collectBrowserErrors(
  context: BrowserContext,
  complaints: string[],
  {scripts, refusals}: {scripts: boolean; refusals: boolean},
): void {
  context.on('console', (message) => {
    // Failed responses are left to the `response` handler, which also knows their URL.
    if (message.type() === 'error' && !message.text().startsWith('Failed to load resource'))
      complaints.push(`${message.page()?.url()}: ${message.text()}`)
  })
  context.on('weberror', (error) => complaints.push(`${error.page()?.url()}: ${error.error().stack}`))
  context.on('response', (response) => {
    const kind = response.request().resourceType()
    if (isPart(kind) && response.status() >= 400 && !refusals)
      complaints.push(`${response.status()} ${kind} ${response.url()}`)
  })
  context.on('requestfailed', (request) => {
    const kind = request.resourceType()
    const why = request.failure()?.errorText ?? ''
    // Requests are aborted when the test navigates to another page, which is not an error.
    if (!isPart(kind) || why === 'net::ERR_ABORTED' || (!scripts && kind === 'script')) return
    complaints.push(`${why} ${kind} ${request.url()}`)
  })
}
