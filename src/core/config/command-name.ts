/** The command that runs Mukda's command line in this installation, for use in help texts. */
export const cliCommand = process.env.MUKDA_CALLED ?? 'npm run -s mukda --'

/** The command that starts the demo with the Thai or the English example province. */
export function demoCommand(lang: 'th' | 'en'): string {
  if (process.env.MUKDA_CALLED) return `${cliCommand} demo${lang === 'en' ? ' --lang en' : ''}`
  return lang === 'en' ? 'npm run demo:en' : 'npm run demo'
}
