// Makes what an installed package runs, in `dist`: Node.js takes no types away below `node_modules`, so the program goes
// there as plain JavaScript, in folders that lie to each other as here.
import {cpSync, globSync, readFileSync, rmSync, writeFileSync} from 'node:fs'
import {stripTypeScriptTypes} from 'node:module'
import {join} from 'node:path'

process.chdir(join(import.meta.dirname, '..'))
rmSync('dist', {recursive: true, force: true})
for (const folder of ['src', 'migrations', 'rules', 'views'])
  cpSync(folder, join('dist', folder), {recursive: true, filter: (file) => !file.endsWith('.ts')})
// the aliases of `imports` lead to the built files
writeFileSync(join('dist', 'package.json'), readFileSync('package.json', 'utf8').replace(/(: "\.\/src\/[^"]*)\.ts"/g, '$1.js"'))
for (const file of globSync('{src,migrations}/**/*.ts'))
  writeFileSync(join('dist', `${file.slice(0, -3)}.js`), script(readFileSync(file, 'utf8')))

/** Modules and workers are named by their path, which begins with a dot. */
function script(source: string): string {
  return stripTypeScriptTypes(source).replace(/(['"])(\.\.?\/[^'"\n]+)\.ts\1/g, '$1$2.js$1')
}
