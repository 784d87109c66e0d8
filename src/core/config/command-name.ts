/** How a person calls the command line here, as help texts have to name it. */
export const cliCommand = process.env.MUKDA_CALLED ?? 'npm run -s mukda --'
