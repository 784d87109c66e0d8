import {spawnSync} from 'node:child_process'
import {globSync, readFileSync} from 'node:fs'
import test from 'ava'
import manifest from '../../package.json' with {type: 'json'}
import lock from '../../package-lock.json' with {type: 'json'}

test('the lock file has the bundled Node.js of all five platforms, and names no registry', (t) => {
  const packages: Record<string, {version?: string; resolved?: string}> = lock.packages
  const bundles = Object.entries(manifest.optionalDependencies)
  t.is(bundles.length, 5)
  for (const [name, version] of bundles) t.is(packages[`node_modules/${name}`]?.version, version, name)
  t.deepEqual(
    Object.keys(packages).filter((name) => packages[name]?.resolved),
    [],
  )
})

test('a Node.js that cannot run TypeScript fails the compatibility check', (t) => {
  t.is(spawnSync(process.execPath, ['--no-experimental-strip-types', 'bin/node-fits.js']).status, 1)
})

test('the program uses nothing that Node.js 24 lacks, apart from its polyfills', (t) => {
  const newer =
    /\bTemporal\.|Iterator\.concat|Uint8Array\.from(Base64|Hex)|\.(to|setFrom)(Base64|Hex)\(|\.withScope\(|\.textStream\(|\.addCIDRs?\(|\busing .*\.prepare\(/
  t.deepEqual(
    globSync('{src,migrations}/**/*.ts').filter((file) => newer.test(readFileSync(file, 'utf8'))),
    [],
  )
})
