import js from '@eslint/js';
import globals from 'globals';

const MARKUP = ['innerHTML', 'outerHTML', 'insertAdjacentHTML']
  .map(property => ({ property, message: 'Text must stay text: use textContent or append().' }));

export default [
  {
    ignores: [
      '**/bin/', '**/obj/', '**/dist/', 'artifacts/', '**/wwwroot/vendor/', 'src/Cluster.Gateway/bundle/',
      // These are not linted yet.
      'src/Cluster.Gateway/Admin/centre{,-actions,-table}.js',
      'src/Cluster.Gateway/wwwroot/actor-cluster-{client,commands,conference,files,media,rooms,session}.js',
      'src/Cluster.Sample/wwwroot/{chat,page,sign-in}.js',
      'src/Cluster.Sample/wwwroot/chat-{room,self}.js',
      'tests/Cluster.Client.Tests/{browser,conference,vectors}.mjs',
      'tests/Cluster.Media.Tests/looks.js',
    ],
  },
  js.configs.recommended,
  {
    languageOptions: { globals: globals.browser },
    rules: {
      'eqeqeq': 'error',
      'no-var': 'error',
      'prefer-const': 'error',
      'max-len': ['error', { code: 140 }],
      'no-restricted-properties': ['error', ...MARKUP],
    },
  },
  // Tests run in Node.js, and pass functions to a page.
  { files: ['**/*.mjs', '**/vite.config.js'], languageOptions: { globals: globals.node } },
];
