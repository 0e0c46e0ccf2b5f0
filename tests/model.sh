# shellcheck shell=bash disable=SC2154
# The long runs of the model-based test, for test.sh. They use the functions and counters of steps.sh.

build_model() { # the root of a tree
  dotnet build "$1/tests/Cluster.Gateway.Tests" -c Release -v quiet --nologo >"$logs/build" 2>&1 && return
  cat "$logs/build"
  fail "the build failed."
}

run_model() { # the root of a tree, and the beginning of the test's name
  MODEL_LINGER=${MODEL_LINGER:-1} dotnet "$1/tests/Cluster.Gateway.Tests/bin/Release/net11.0/Cluster.Gateway.Tests.dll" \
    -noLogo -noColor -showLiveOutput -method "*.AccessModelTests.$2*" >"$logs/model" 2>&1
}

check_model() {
  local name
  say "Build"
  build_model .
  say "The model"
  export MODEL_SEQUENCES=${MODEL_SEQUENCES:-2000} MODEL_POSTGRES_SEQUENCES=${MODEL_POSTGRES_SEQUENCES:-200}
  for name in Nobody_receives The_same_holds_on_PostgreSQL; do
    if run_model . $name && grep -aq ' sequences from seed ' "$logs/model"; then
      passed=$((passed + 1))
    else
      failed=$((failed + 1))
      cat "$logs/model"
    fi
    grep -aoE -m 1 '(SQLite|PostgreSQL): [0-9]+ sequences .*' "$logs/model"
  done

  say "The browser's store"
  tests/browser/install.sh || exit 1
  dotnet build src/Cluster.Sample -c Release -v quiet --nologo || fail "the build failed."
  if node tests/browser/store-model.mjs "${MODEL_STORE_SEQUENCES:-200}"; then passed=$((passed + 1)); else failed=$((failed + 1)); fi
}

check_model_faults() {
  local copy=$logs/copy fault finding
  say "Build a copy"
  mkdir "$copy"
  git ls-files -z --cached --others --exclude-standard | tar -c --null -T - | tar -x -C "$copy"
  [ ! -d build/bin ] || cp -R build/bin "$copy/build/" # The precompiled libraries take long to make.
  export MODEL_SEQUENCES=${MODEL_SEQUENCES:-100} MODEL_LINGER=0
  build_model "$copy"
  run_model "$copy" Nobody_receives || { cat "$logs/model"; fail "the model fails without a planted fault."; }
  say "Planted faults"
  export MODEL_STOP=1
  for fault in "$PWD"/tests/model-faults/*.patch; do
    git -C "$copy" apply --unidiff-zero "$fault" || fail "$fault no longer applies."
    build_model "$copy"
    run_model "$copy" Nobody_receives
    finding=$(sed -n 's/.*[0-9] times: //p' "$logs/model" | head -n 1)
    if [ -n "$finding" ]; then
      passed=$((passed + 1))
      echo "$(basename "$fault" .patch): found ($finding)"
    else
      failed=$((failed + 1))
      echo "$(basename "$fault" .patch): NOT found"
    fi
    git -C "$copy" apply --unidiff-zero --reverse "$fault"
  done
}
