// A child process that runs CLI commands one after another, because loading Mukda takes longer than most commands.
let runs = 0

process.on('message', async ({cwd, args}: {cwd: string; args: string[]}) => {
  const written = {out: '', err: ''}
  const writerOf = (name: 'out' | 'err') => (text: unknown) => {
    written[name] += text
    return true
  }
  process.stdout.write = writerOf('out')
  process.stderr.write = writerOf('err')
  process.chdir(cwd)
  process.argv = [...process.argv.slice(0, 2), ...args]
  // A new query string bypasses the module cache, so the entry point runs again.
  await import(`../../../src/app/cli/run.ts?run=${runs++}`)
  process.send?.({code: process.exitCode, ...written})
})
