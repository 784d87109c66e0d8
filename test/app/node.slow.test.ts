import {spawnSync} from 'node:child_process'
import {cpSync, mkdirSync, symlinkSync, writeFileSync} from 'node:fs'
import {dirname, join} from 'node:path'
import test, {type ExecutionContext} from 'ava'
import manifest from '../../package.json' with {type: 'json'}
import {isWindows, tempFolder} from '../support/system/folder.ts'

const advice =
  'Install a full build of Node.js 26 or later, because the one that comes with Mukda is missing or cannot start on this computer.\n'
const loaderError = 'version GLIBC_2.28 not found\n'

const script = (text: string) => `#!/bin/sh\n${text}\n`
const suitableNode = script(`RUN_BY=\${RUN_BY:-system} exec "${process.execPath}" "$@"`)
/** Runs plain JavaScript but not TypeScript, like Node.js 20. */
const unsuitableNode = (options = '') =>
  script(`NODE_OPTIONS='--no-experimental-strip-types ${options}' exec "${process.execPath}" "$@"`)

/** What npm leaves as the bundled Node.js on each kind of computer. */
const workingBundle = script(`NODE_OPTIONS='' RUN_BY=bundled exec "${process.execPath}" "$@"`)
const unusableBundles = {
  'too old a glibc or macOS': script(`printf '${loaderError}' >&2; exit 1`),
  // The kernel reports a missing interpreter in the same way as the missing loader of glibc.
  'musl instead of glibc': '#!/lib/missing-loader\n',
  'no optional packages': null,
}

type Layout = 'clone' | 'package'

/**
 * Creates a folder as npm leaves it before running Mukda's scripts. Mukda's command line is replaced by a program that
 * prints which Node.js runs it.
 */
function createInstallation(t: ExecutionContext, layout: Layout, bundled: string | null, system: string) {
  const project = join(tempFolder(t), 'mukda node')
  const root = layout === 'clone' ? project : join(project, 'node_modules/mukda')
  function write(file: string, text: string): string {
    mkdirSync(dirname(file), {recursive: true})
    writeFileSync(file, text, {mode: 0o755})
    return file
  }
  const addNode = (folder: string, text: string) => dirname(write(join(project, folder, 'node'), text))
  cpSync('bin', join(root, 'bin'), {recursive: true})
  write(join(root, 'package.json'), JSON.stringify(manifest))
  const [sources, cli] = layout === 'clone' ? ['src', 'cli.ts'] : ['dist/src', 'cli.js']
  write(join(root, sources, 'quick-start.js'), '')
  write(join(root, sources, cli), 'process.stdout.write(process.env.RUN_BY)')

  const link = join(project, 'node_modules/.bin/node')
  mkdirSync(dirname(link), {recursive: true})
  if (bundled) {
    const name = `node-${process.platform}-${process.arch}`.replace('darwin-arm64', 'bin-darwin-arm64')
    write(join(project, 'node_modules', name, 'package.json'), '{}')
    addNode(`node_modules/${name}/bin`, bundled)
    symlinkSync(`../${name}/bin/node`, link)
  }
  // The system's own folders stay off the PATH, because they may hold a Node.js.
  const tools = join(project, 'tools')
  mkdirSync(tools)
  for (const name of ['sh', 'rm', 'readlink'])
    symlinkSync(spawnSync('sh', ['-c', `command -v ${name}`], {encoding: 'utf8'}).stdout.trim(), join(tools, name))
  const systemFolder = addNode('system', system)

  function run(command: string, {path = [systemFolder, tools], env = {}} = {}) {
    const npm = {
      npm_node_execpath: join(systemFolder, 'node'),
      npm_config_local_prefix: project,
      npm_package_json: join(root, 'package.json'),
    }
    const {status, stdout, stderr} = spawnSync('/bin/sh', ['-c', command], {
      cwd: root,
      encoding: 'utf8',
      env: {PATH: [dirname(link), ...path].join(':'), ...npm, ...env},
    })
    return {status, stdout, stderr: stderr.replace(loaderError, '').replace(/^.*: node: not found\n/, '')}
  }
  const scripts: Record<string, string> = manifest.scripts
  const events = layout === 'clone' ? ['postinstall', 'prepare'] : ['postinstall']
  const installCommand = events.map((event) => `(export npm_lifecycle_event=${event}; ${scripts[event]})`).join(' && ')
  return {link, systemFolder, addNode, run, installCommand}
}

/** Starts the launcher as its first line and `npx` do. */
const npxMukda = '/usr/bin/env node bin/mukda.js doctor'
const succeeded = (stdout = '') => ({status: 0, stdout, stderr: ''})
const refused = {status: 1, stdout: '', stderr: advice}

/** Skips a test on Windows, because the stand-ins for Node.js are shell scripts. */
const withShell = isWindows ? test.serial.skip : test

withShell('the installed Node.js is used if it is suitable, and the bundled Node.js otherwise', (t) => {
  const {link, systemFolder, addNode, run, installCommand} = createInstallation(t, 'clone', workingBundle, suitableNode)
  run(installCommand)
  const chosen = (path: string[], env = {}) => run('node -p process.env.RUN_BY', {path, env}).stdout.trim()
  const unfit = [
    addNode('old', script('echo v20.20.2')),
    addNode('lacking', script('echo v26.1.0; [ "$1" = -v ]')),
    addNode('circle', script(`exec "${link}" "$@"`)),
  ]
  t.is(chosen([...unfit, systemFolder]), 'system')
  t.is(chosen(unfit), 'bundled')
  t.is(chosen([systemFolder], {MUKDA_NODE: 'bundled'}), 'bundled')
  t.is(chosen([], {MUKDA_NODE: join(systemFolder, 'node')}), 'system')
})

for (const layout of ['clone', 'package'] as const) {
  withShell(`a ${layout} runs on the bundled Node.js if the system's is unsuitable`, (t) => {
    const {run, installCommand} = createInstallation(t, layout, workingBundle, unsuitableNode())
    t.deepEqual(run(installCommand), succeeded())
    t.deepEqual(run(npxMukda), succeeded('bundled'))
  })

  for (const [computer, bundled] of Object.entries(unusableBundles)) {
    withShell(`with ${computer}, a ${layout} installs and runs on a suitable Node.js of the system`, (t) => {
      const {run, installCommand} = createInstallation(t, layout, bundled, suitableNode)
      t.deepEqual(run(installCommand), succeeded())
      t.deepEqual(run(npxMukda), succeeded('system'))
    })

    withShell(`with ${computer} and no suitable Node.js, a ${layout} says which Node.js to install`, (t) => {
      const {run, installCommand} = createInstallation(t, layout, bundled, unsuitableNode())
      t.deepEqual(run(installCommand), refused)
      t.deepEqual(run(npxMukda), refused)
      t.deepEqual(run(installCommand), refused, 'a second attempt')
      // Before its first command, `npx` runs the scripts again. It would hide their advice if they failed.
      t.deepEqual(run(installCommand, {env: {npm_command: 'exec'}}), succeeded())
    })
  }

  withShell(`on Windows on ARM, which has no \`sh\`, a ${layout} needs a suitable Node.js of the system`, (t) => {
    const disguise = "Object.defineProperties(process,{platform:{value:'win32'},arch:{value:'arm64'}})"
    const asWindows = `--import=data:text/javascript,${encodeURIComponent(disguise).replaceAll("'", '%27')}`
    const old = createInstallation(t, layout, null, unsuitableNode(asWindows))
    t.deepEqual(old.run(old.installCommand, {path: [old.systemFolder]}), refused)
    t.deepEqual(old.run(npxMukda, {path: [old.systemFolder]}), refused)

    const current = createInstallation(t, layout, null, suitableNode)
    const options = {path: [current.systemFolder], env: {NODE_OPTIONS: asWindows}}
    t.deepEqual(current.run(current.installCommand, options), succeeded())
    t.deepEqual(current.run(npxMukda, options), succeeded('system'))
  })
}

withShell('a MUKDA_NODE that does not exist is reported in one line', (t) => {
  const {run} = createInstallation(t, 'package', null, suitableNode)
  t.deepEqual(run(npxMukda, {env: {MUKDA_NODE: '/missing/node'}}), {
    ...refused,
    stderr: 'Mukda cannot start: /missing/node cannot be run (ENOENT).\n',
  })
})
